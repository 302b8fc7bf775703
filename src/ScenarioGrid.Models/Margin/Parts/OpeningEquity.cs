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
    /// test their fund against the default of two. The largest are those whose loss in a move of 50 % exceeds today's
    /// initial margin by most. A generated cohort counts as one account.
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
    /// <summary>The price move by which the accounts are ranked (assumed).</summary>
    public const double RankingMove = 0.5;

    /// <summary>Returns the equity of each account at the start.</summary>
    public static double[] Compute(IReadOnlyList<Account> accounts, OpeningEquityParameters p)
    {
        double[] equities = [.. accounts.Select(account => p.TradersAdapt ? Adapt(account) : account.Equity)];
        var count = (int)p.WithdrawingAccounts;
        var largest = Rank(accounts, account => account.LossInFall).Take(count)
            .Union(Rank(accounts, account => account.LossInRally).Take(count));
        foreach (var index in largest)
        {
            var required = Math.Max(accounts[index].Margin, p.WithdrawalMargin * accounts[index].Value);
            equities[index] = Math.Min(equities[index], required);
        }

        return equities;
    }

    /// <summary>Ranks the accounts that lose in a move by the loss that today's margin does not cover.</summary>
    /// <remarks>
    /// The margin alone would favour buyers of options, who cannot default. Among equal accounts, the one that can
    /// withdraw most is the worst case.
    /// </remarks>
    private static IEnumerable<int> Rank(IReadOnlyList<Account> accounts, Func<Account, double> getLoss) =>
        accounts.Index().Where(account => getLoss(account.Item) > 0)
            .OrderByDescending(account => (getLoss(account.Item) - account.Item.MarginToday, account.Item.Equity))
            .Select(account => account.Index);

    private static double Adapt(Account account)
    {
        var (equity, _, today, margin) = account;
        if (equity <= 0 || margin == today)
        {
            return equity;
        }

        return margin < today ? equity * (margin / today) : Math.Max(equity, margin * Math.Min(equity / today, 1));
    }

    /// <summary>An account as it is today. All amounts are in dollars.</summary>
    /// <param name="Equity">Its equity.</param>
    /// <param name="Value">The value of its positions, long and short together.</param>
    /// <param name="MarginToday">Its initial margin under today's terms.</param>
    /// <param name="Margin">Its initial margin under the simulated terms.</param>
    public readonly record struct Account(double Equity, double Value, double MarginToday, double Margin)
    {
        /// <summary>Its loss in a fall by <see cref="RankingMove"/>.</summary>
        public double LossInFall { get; init; }

        /// <summary>Its loss in a rally of that size.</summary>
        public double LossInRally { get; init; }
    }
}
