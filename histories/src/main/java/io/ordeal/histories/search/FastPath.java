package io.ordeal.histories.search;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.encode.Encoding;
import io.ordeal.histories.encode.SearchResult;

/** Decides histories of one kind in about linear time. A result other than {@code Undecided} is exact. */
public interface FastPath {

    /** The name that reasons and reports use. */
    String name();

    /** An upper limit of the memory that it needs, besides {@code encoding}. */
    long bytes(Encoding<?> encoding);

    /** @throws io.ordeal.histories.budget.BudgetExceededException if a limit of {@code budget} is reached first */
    SearchResult<Contradiction> decide(Encoding<?> encoding, Budget budget);
}
