package dev.bourse.checks.violation.exchange.sequencer;

public record NodePart(int number) {}
