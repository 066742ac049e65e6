package dev.bourse.checks.violation.platform;

import dev.bourse.checks.violation.web.Page;

public record GroupUser(Page page) {}
