package dev.bourse.simulator.facts;

/** The moments of a series of numbers and its autocorrelation at lag 1, without keeping the numbers. */
final class RunningSeries {
    private long count;
    private double sum;
    private double squares;
    private double cubes;
    private double fourths;
    private long pairs;
    private double products;
    private double pairSum;
    private double previous = Double.NaN;

    void add(double value) {
        count++;
        sum += value;
        squares += value * value;
        cubes += value * value * value;
        fourths += value * value * value * value;
        if (!Double.isNaN(previous)) {
            pairs++;
            products += previous * value;
            pairSum += previous + value;
        }
        previous = value;
    }

    /** The next number does not follow the last one. */
    void interrupt() {
        previous = Double.NaN;
    }

    long count() {
        return count;
    }

    double mean() {
        return sum / count;
    }

    double variance() {
        return squares / count - mean() * mean();
    }

    double excessKurtosis() {
        double mean = mean();
        double fourth =
                (fourths - 4 * mean * cubes + 6 * mean * mean * squares) / count - 3 * mean * mean * mean * mean;
        return fourth / (variance() * variance()) - 3;
    }

    double autocorrelation() {
        return ((products - mean() * pairSum) / pairs + mean() * mean()) / variance();
    }
}
