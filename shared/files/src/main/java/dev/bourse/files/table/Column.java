package dev.bourse.files.table;

/** A column of a table. */
public record Column(String name, Type type) {
    /** The type of the values. */
    public enum Type {
        TEXT,
        INTEGER,
        /** Milliseconds since 1970 in CSV, a timestamp in UTC in the other formats. */
        TIME,
        /** An exact number. In Parquet and Arrow, the column has the most decimals of its values. */
        DECIMAL
    }

    /** A column for {@link TableWriter#text}. */
    public static Column text(String name) {
        return new Column(name, Type.TEXT);
    }

    /** A column for {@link TableWriter#integer}. */
    public static Column integer(String name) {
        return new Column(name, Type.INTEGER);
    }

    /** A column for {@link TableWriter#integer} with milliseconds since 1970. */
    public static Column time(String name) {
        return new Column(name, Type.TIME);
    }

    /** A column for {@link TableWriter#decimal}. */
    public static Column decimal(String name) {
        return new Column(name, Type.DECIMAL);
    }
}
