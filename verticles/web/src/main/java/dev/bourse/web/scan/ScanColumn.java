package dev.bourse.web.scan;

import dev.bourse.market.message.StateColumns.Unit;

/** A column of a scan result. */
public record ScanColumn(String name, Unit unit) {}
