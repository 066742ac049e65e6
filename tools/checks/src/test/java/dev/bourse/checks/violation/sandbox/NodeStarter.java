package dev.bourse.checks.violation.sandbox;

import dev.bourse.checks.violation.exchange.sequencer.NodePart;

public record NodeStarter(NodePart node) {}
