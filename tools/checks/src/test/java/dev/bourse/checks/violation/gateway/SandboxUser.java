package dev.bourse.checks.violation.gateway;

import dev.bourse.checks.violation.sandbox.NodeStarter;

record SandboxUser(NodeStarter sandbox) {}
