package dev.bourse.standalone.participants;

import java.util.List;

/** The sectors of the simulated stocks. The name of a constant begins the symbols. */
enum Sector {
    AERO("Aerospace", "Aerospace", "Avionics", "Orbital"),
    AGRI("Agriculture", "Farms", "Seeds", "Timber"),
    AUTO("Automotive", "Motors", "Drivetrain", "Tyres"),
    BANK("Banks", "Bancorp", "Trust", "Capital"),
    CHEM("Chemicals", "Chemicals", "Polymers", "Coatings"),
    ENER("Energy", "Energy", "Solar", "Grid"),
    FOOD("Food", "Foods", "Dairy", "Beverages"),
    MEDI("Health care", "Pharma", "Medical", "Biotech"),
    TECH("Technology", "Systems", "Software", "Photonics"),
    TRAN("Transport", "Freight", "Railways", "Shipping");

    private static final List<String> BEGINNINGS =
            List.of("Alder", "Bren", "Corv", "Dray", "Esk", "Falk", "Grend", "Hal", "Ister", "Jor", "Kelv");
    private static final List<String> ENDINGS = List.of(
            "vane", "ova", "mere", "antis", "wick", "ion", "holt", "aris", "stead", "ura", "dell", "exa", "ory");

    private final String title;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<String> businesses;

    Sector(String title, String... businesses) {
        this.title = title;
        this.businesses = List.of(businesses);
    }

    String title() {
        return title;
    }

    /** Invents the name of the company with this index. The lists have prime lengths, so names repeat late. */
    String companyName(int index) {
        return pick(BEGINNINGS, index) + pick(ENDINGS, index) + " " + pick(businesses, index);
    }

    private static String pick(List<String> words, int index) {
        return words.get(index % words.size());
    }
}
