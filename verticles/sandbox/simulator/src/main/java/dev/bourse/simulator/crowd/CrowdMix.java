package dev.bourse.simulator.crowd;

/**
 * Who is in the crowd. The first four numbers are weights: each kind of trader sends that share of the aggressive
 * orders.
 *
 * @param large traders who split a large order over time
 * @param noise traders without a reason
 * @param informed traders who know the next step of the value
 * @param trend traders who buy what has risen
 * @param depth a factor for the sizes that market makers quote. Four times the depth halves the impact of an order
 * @param news a factor for the number of random headlines. With 0 there are none, and no earnings
 */
public record CrowdMix(double large, double noise, double informed, double trend, double depth, double news) {
    /** The mix whose trades look like those of a real market. */
    public static final CrowdMix STANDARD = new CrowdMix(55, 20, 15, 10, 1, 1);

    /** The sum of the weights. */
    public double weights() {
        return large + noise + informed + trend;
    }
}
