package dev.bourse.gateway.model;

/** Something that an output of the exchange has caused. */
public interface Sequenced {
    /** The number of the exchange's output. */
    long sequence();
}
