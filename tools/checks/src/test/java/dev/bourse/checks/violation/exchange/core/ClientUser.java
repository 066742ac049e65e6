package dev.bourse.checks.violation.exchange.core;

import dev.bourse.checks.violation.exchange.client.NodeUser;

record ClientUser(NodeUser client) {}
