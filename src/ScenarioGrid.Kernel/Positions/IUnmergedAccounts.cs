namespace ScenarioGrid.Kernel.Positions;

/// <summary>The single accounts of a book whose rows merge them.</summary>
public interface IUnmergedAccounts
{
    /// <summary>Every borrower, the largest depositors of each asset, and one row for all other depositors.</summary>
    IReadOnlyList<BookAccount> Accounts { get; }

    /// <summary>Merges the accounts of a changed book into as many rows as the original book may have.</summary>
    IReadOnlyList<BookAccount> Merge(PositionBook book);
}
