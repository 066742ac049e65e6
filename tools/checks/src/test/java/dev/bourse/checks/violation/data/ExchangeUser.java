package dev.bourse.checks.violation.data;

import dev.bourse.checks.violation.exchange.sequencer.NodePart;

record ExchangeUser(NodePart node) {}
