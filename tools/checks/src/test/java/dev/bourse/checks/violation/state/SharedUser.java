package dev.bourse.checks.violation.state;

import dev.bourse.checks.violation.platform.GroupUser;

/** Violates no rule: a group may depend on shared code. */
record SharedUser(GroupUser shared) {}
