package dev.bourse.exchange.core.table;

import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/** An account that may sell short, or that owes or once owed something. */
public final class ShortAccount {

    /** The address of the account. */
    public final int account;

    /** One for each currency, in the order in which they were added. */
    public final ArrayList<Collateral> collaterals = new ArrayList<>(1);

    public int positions;

    /** Whether the account waits for the end of the command. */
    public boolean changed;

    public ShortAccount(int account) {
        this.account = account;
    }

    /** Returns the collateral in a currency, or null. */
    public @Nullable Collateral find(int assetId) {
        for (int i = 0; i < collaterals.size(); i++) {
            if (collaterals.get(i).assetId == assetId) {
                return collaterals.get(i);
            }
        }
        return null;
    }

    /** Returns the collateral in a currency, and creates it if it is new. */
    public Collateral findOrAdd(int assetId) {
        Collateral collateral = find(assetId);
        if (collateral == null) {
            collateral = new Collateral(assetId);
            collaterals.add(collateral);
        }
        return collateral;
    }
}
