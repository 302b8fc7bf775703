using ScenarioGrid.Kernel.Margin;

namespace ScenarioGrid.Engine.Inputs.Perpetuals;

/// <summary>The comparison of computed liquidation prices with those that the exchange reports.</summary>
/// <remarks>A position whose equity was derived from its liquidation price is no evidence, and does not count.
/// Nor does one with token collateral, whose haircut only a campaign states.</remarks>
/// <param name="Compared">The number of positions that have a reported price.</param>
/// <param name="Agreeing">The number of them whose computed price is within <see cref="Tolerance"/>.</param>
/// <param name="DifferingShare">The value of the others as a share of the value of all compared positions.</param>
public readonly record struct Reconciliation(int Compared, int Agreeing, double DifferingShare)
{
    /// <summary>The relative difference up to which two prices agree (assumed).</summary>
    public const double Tolerance = 0.01;

    /// <summary>The <see cref="DifferingShare"/> above which a book is rejected (assumed).</summary>
    public const double MaxDifferingShare = 0.02;

    /// <summary>Compares the prices of some accounts, each at the mark prices of its own rows.</summary>
    /// <returns>The totals, and the largest position that differs with its computed price.</returns>
    internal static (Reconciliation Totals, ComparedPrice? Largest) Compute(
        IEnumerable<PerpetualFileRow[]> accounts, IReadOnlyDictionary<string, MarginMarket> markets)
    {
        var compared = accounts.SelectMany(account => Compare(account, markets)).ToList();
        var differing = compared.FindAll(price => !price.Agrees);
        var differingValue = differing.Sum(price => price.Row.Value);
        var share = differing.Count > 0 ? differingValue / compared.Sum(price => price.Row.Value) : 0;
        var totals = new Reconciliation(compared.Count, compared.Count - differing.Count, share);
        return (totals, differing.MaxBy(price => price.Row.Value));
    }

    /// <summary>Returns the sum of the relative differences between the prices of some isolated positions.</summary>
    internal static double SumDifferences(
        IEnumerable<PerpetualFileRow> rows, IReadOnlyDictionary<string, MarginMarket> markets) =>
        rows.SelectMany(row => Compare([row], markets)).Sum(price => price.Difference);

    private static IEnumerable<ComparedPrice> Compare(
        PerpetualFileRow[] account, IReadOnlyDictionary<string, MarginMarket> markets)
    {
        var maintenance = account.Sum(row => markets[row.Market].GetMaintenanceMargin(row.Value));
        var freeMargin = account[0].GetEquity(markets[account[0].Market]) - maintenance;
        return
            from row in account
            where row is { LiquidationPrice: not null, Backing: not Backing.LiquidationPrice, TokenCollateral: 0 }
            let computed = markets[row.Market].FindLiquidationPrice(row.Size, row.MarkPrice, freeMargin)
            select new ComparedPrice(row, computed);
    }

    /// <summary>A position with its computed liquidation price, which is null if no price liquidates it.</summary>
    internal sealed record ComparedPrice(PerpetualFileRow Row, double? Computed)
    {
        public double Difference => Math.Abs((Computed ?? 0) / Row.LiquidationPrice!.Value - 1);

        public bool Agrees => Difference <= Tolerance;
    }
}
