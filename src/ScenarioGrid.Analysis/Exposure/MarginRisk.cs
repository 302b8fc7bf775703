using ScenarioGrid.Kernel.Margin;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>The accounts of an exchange that are below their maintenance margin after instantaneous moves.</summary>
/// <param name="Accounts">Their number. An isolated position is an account of its own.</param>
/// <param name="NegativeEquity">The sum of their losses in excess of their collateral, in dollars.</param>
/// <param name="ValueByMarket">The value of their positions in each market at the moved prices, in dollars.</param>
public sealed record MarginRisk(int Accounts, double NegativeEquity, IReadOnlyList<double> ValueByMarket)
{
    /// <summary>The value of all their positions at the moved prices, in dollars.</summary>
    public double Value => ValueByMarket.Sum();

    /// <summary>Computes the figures account by account.</summary>
    /// <param name="book">A book whose markets have tiers.</param>
    /// <param name="moves">The relative move of each market, or null for none.</param>
    public static MarginRisk Compute(MarginBook book, IReadOnlyList<double>? moves = null)
    {
        ArgumentNullException.ThrowIfNull(book);
        var accounts = 0;
        var negativeEquity = 0.0;
        var values = new double[book.Markets.Count];
        foreach (var account in book.Accounts)
        {
            if (book.Evaluate(account, moves) is not { IsLiquidatable: true } state)
            {
                continue;
            }

            accounts++;
            negativeEquity += state.NegativeEquity;
            foreach (var position in account.Positions)
            {
                values[position.Market] += book.GetValue(position) * (1 + (moves?[position.Market] ?? 0));
            }
        }

        return new MarginRisk(accounts, negativeEquity, values);
    }
}
