namespace ScenarioGrid.Kernel.Positions;

/// <summary>One row of a <see cref="PositionBook"/>: an account, or the sum of several similar accounts.</summary>
/// <param name="Id">The account's identifier in the file, or an empty text for a sum of accounts.</param>
/// <param name="Holdings">
/// The balances, ordered by asset. A sum of accounts may have several holdings of one asset with different terms.
/// </param>
/// <param name="Count">The number of accounts in the row.</param>
public sealed record BookAccount(string Id, IReadOnlyList<Holding> Holdings, int Count = 1)
{
    /// <summary>
    /// The effective number of borrowers in the row: the square of the sum of their debts, divided by the sum of the
    /// squares (the inverse Herfindahl index). It defaults to <see cref="Count"/>, which is exact for equal debts.
    /// </summary>
    public double EffectiveCount
    {
        get => field > 0 ? field : Count;
        init;
    }

    /// <summary>The name of the account's mode, or null. The holdings that it covers state its terms.</summary>
    public string? Mode { get; init; }

    /// <summary>True if the account owes anything.</summary>
    public bool HasDebt => Holdings.Any(holding => holding.Borrowed > 0);

    /// <summary>Returns the account with its deposits and its debts multiplied by factors.</summary>
    public BookAccount Scale(double deposits, double debts) => deposits == 1 && debts == 1 ? this : this with
    {
        Holdings =
            [.. Holdings.Select(h => h with { Supplied = h.Supplied * deposits, Borrowed = h.Borrowed * debts })],
    };
}
