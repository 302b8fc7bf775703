namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>Parameters of <see cref="OpeningEquity"/>.</summary>
public sealed record OpeningEquityParameters : PartParameters
{
    /// <summary>
    /// Whether traders have adapted to the initial margin before the start. They then use a lower one, and meet a
    /// higher one. If false, their equity stays as it is when the margins change.
    /// </summary>
    public bool TradersAdapt { get; init; }

    /// <summary>
    /// Number of the largest accounts on each side that withdraw all that they may before the start. Clearing houses
    /// test their fund against the default of two. A generated cohort counts as one account.
    /// </summary>
    [Bounds(0, 1000, IsInteger = true)] public Quantity<Count> WithdrawingAccounts { get; init; } = new(0);

    /// <summary>
    /// Share of its positions' value that those accounts must keep after a withdrawal, if that exceeds their initial
    /// margin.
    /// </summary>
    [RiskTerm(Looser.Lower)]
    [Bounds(0, 1)] public Quantity<Fraction> WithdrawalMargin { get; init; } = new(0);

    /// <summary>Returns the parameters that have no effect with these values, each with its remedy.</summary>
    internal IEnumerable<(string Parameter, string Remedy)> GetInactive() =>
        WithdrawingAccounts > 0 ? [] : [("withdrawalMargin", "set withdrawingAccounts above 0")];
}

/// <summary>The equity with which the accounts of any exchange start, after they have responded to its terms.</summary>
/// <remarks>The equations are those of the kind perpetual-margin.</remarks>
internal static class OpeningEquity
{
    /// <summary>Returns the equity of each account at the start.</summary>
    public static double[] Compute(IReadOnlyList<Account> accounts, OpeningEquityParameters p)
    {
        double[] equities = [.. accounts.Select(account => p.TradersAdapt ? Adapt(account) : account.Equity)];
        foreach (var side in accounts.Index().GroupBy(account => account.Item.IsLong))
        {
            // Among accounts of one size, the one that can withdraw most is the worst case.
            var bySize = side.OrderByDescending(account => (account.Item.MarginToday, account.Item.Equity));
            foreach (var (index, account) in bySize.Take((int)p.WithdrawingAccounts))
            {
                var required = Math.Max(account.Margin, p.WithdrawalMargin * account.Value);
                equities[index] = Math.Min(equities[index], required);
            }
        }

        return equities;
    }

    private static double Adapt(Account account)
    {
        var (equity, _, _, today, margin) = account;
        if (equity <= 0 || margin == today)
        {
            return equity;
        }

        return margin < today ? equity * (margin / today) : Math.Max(equity, margin * Math.Min(equity / today, 1));
    }

    /// <summary>An account as it is today. All amounts are in dollars.</summary>
    /// <param name="Equity">Its equity.</param>
    /// <param name="Value">The value of its positions, long and short together.</param>
    /// <param name="IsLong">True if it loses in a fall, and false if it loses in a rally.</param>
    /// <param name="MarginToday">Its initial margin under today's terms.</param>
    /// <param name="Margin">Its initial margin under the simulated terms.</param>
    public readonly record struct Account(double Equity, double Value, bool IsLong, double MarginToday, double Margin);
}
