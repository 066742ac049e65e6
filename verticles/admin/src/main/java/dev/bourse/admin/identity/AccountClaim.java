package dev.bourse.admin.identity;

import java.util.List;

/**
 * The account number that belongs to a user, and the documents for the verification of the account.
 *
 * @param account the account number
 * @param timeMillis when the number was assigned, or documents were submitted again
 * @param legalName the name of the owner, which the verification confirms
 * @param documents descriptions of the documents
 * @param decision the latest decision, empty before the first one and after new documents
 * @param operator the operator or the service that decided
 * @param reason the operator's reason
 */
public record AccountClaim(
        int account,
        long timeMillis,
        String legalName,
        List<KycDocument> documents,
        String decision,
        String operator,
        String reason)
        implements Affiliation {
    public AccountClaim {
        documents = List.copyOf(documents);
    }
}
