package dev.bourse.admin.access;

/** The role of a user within a firm. */
public enum FirmRole {
    ADMIN,
    TRADER,
    RISK,
    BACK_OFFICE,
    VIEWER,
    /** A member who has left. */
    NONE;

    /** Whether the role includes a right. */
    public boolean has(FirmRight right) {
        return this == ADMIN
                || switch (right) {
                    case READ -> this != NONE;
                    case TRADE -> this == TRADER;
                    case CANCEL -> this == TRADER || this == RISK;
                    case LIMIT -> this == RISK;
                    case ALLOCATE -> this == TRADER || this == BACK_OFFICE;
                    case TRANSFER -> this == BACK_OFFICE;
                    case MANAGE -> false;
                };
    }
}
