package dev.bourse.checks.violation.exchange.client;

import dev.bourse.checks.violation.exchange.sequencer.NodePart;

public record NodeUser(NodePart node) {}
