package dev.bourse.simulator.crowd;

/**
 * How much the market makers of a stock offer. The quantity at a price grows in step with its distance from the centre,
 * as in the latent book of Donier and others (2015). So a large order sweeps a distance that grows with the square root
 * of its size.
 *
 * @param unit a distance, as a share of the price
 * @param depth the lots within one unit
 */
record BookShape(double unit, double depth) {
    /** The unit of a stock with the standard volatility. */
    private static final double USUAL_UNIT = 4.5e-4;

    static BookShape of(CrowdStock stock, CrowdMix mix) {
        double depth = 10.0 * stock.orderSize() * StrictMath.pow(stock.activity(), 0.3) * mix.depth();
        return new BookShape(USUAL_UNIT * stock.beta(), depth);
    }

    /** The lots within this many units of the centre. A quote also covers the half unit behind its price. */
    double within(double units) {
        return depth * (units + 0.5) * (units + 0.5);
    }

    /** How far an order of this many lots sweeps the book, as a share of the price. It has the sign of the lots. */
    double reach(double lots) {
        return Math.copySign(unit * (Math.sqrt(Math.abs(lots) / depth + 0.25) - 0.5), lots);
    }
}
