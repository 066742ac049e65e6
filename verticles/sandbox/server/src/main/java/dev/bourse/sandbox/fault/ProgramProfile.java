package dev.bourse.sandbox.fault;

import java.math.BigDecimal;

/**
 * What the search knows about a program from a run without faults.
 *
 * @param symbol the instrument of its first order
 * @param quantity the quantity of its first order
 * @param hasReports whether it receives order reports on a stream
 * @param atBroker whether it uses a broker's API
 * @param fast whether its clock runs faster than the wall clock
 * @param oneShot whether it exits by itself and keeps no files
 */
public record ProgramProfile(
        String symbol, BigDecimal quantity, boolean hasReports, boolean atBroker, boolean fast, boolean oneShot) {}
