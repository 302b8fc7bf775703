using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Lending.Parts;

namespace ScenarioGrid.Models.Tests.Lending;

/// <summary>Generated books of ETH against dollars, and lenders that use them.</summary>
internal static class PairBooks
{
    public const double Price = 200;
    public const double Threshold = 0.8;
    public const double Bonus = 0.06;

    /// <summary>Generates accounts whose debts span four orders of magnitude, with health from 1.01 to 3.</summary>
    public static (double Collateral, double Debt)[] Generate(int count, int seed)
    {
        var random = new Random(seed);
        return
        [
            .. Enumerable.Range(0, count).Select(_ =>
            {
                var debt = Math.Pow(10, 2 + 4 * random.NextDouble());
                return (debt * (1.01 + 2 * random.NextDouble()) / (Threshold * Price), debt);
            }),
        ];
    }

    public static PositionBook ToBook(IEnumerable<(double Collateral, double Debt)> accounts, int count = 1) => new(
        [new BookAsset("ETH", Price, Threshold, Bonus, "ETH"), new BookAsset("DAI", 1, 0, 0, BookAsset.DollarFactor)],
        [
            .. accounts.Select(account => new BookAccount(
                "", [new(0, account.Collateral, 0, null, null), new(1, 0, account.Debt, null, null)], count)),
        ]);

    /// <summary>
    /// Starts a lender with passive borrowers, no interest, unconstrained keepers and, by default, a very deep venue.
    /// </summary>
    public static LendingRig Start(
        string lender, PositionBook book, Dictionary<string, double>? settings = null, int paths = 8,
        double poolQuote = 1e16)
    {
        var kind = BuiltInComponents.Catalog.Components[lender].WithData([book]);
        var common = new Dictionary<string, double>
        {
            ["policy"] = (int)BorrowerPolicy.Passive, ["reactionDelay"] = 0, ["rateElasticity"] = 0,
            ["keeperLatency"] = 0, ["keeperCapital"] = 1e12, ["liquidationsPerBlock"] = 10_000, ["gasPolicy"] = 0,
            ["rateSlope"] = 0, ["borrowBase"] = 0, ["borrowLow"] = 0, ["stabilityFee"] = 0, ["coinVolatility"] = 0,
            ["poolRefill"] = 0,
        };
        double[] values = [.. kind.Parameters.Select(p => common.GetValueOrDefault(p.Name, p.Default))];
        foreach (var (name, value) in settings ?? [])
        {
            values[kind.IndexOf(name)] = value;
        }

        Assert.Empty(kind.Check(values));
        var rig = new LendingRig(kind.Create(values), Price, poolQuote, paths, gasPrice: 0);
        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
        return rig;
    }

    /// <summary>Moves the market, and runs the tick in which the oracle shows the new price.</summary>
    public static void MoveTo(this LendingRig rig, double price)
    {
        rig.Step(_ => price);
        rig.Step(_ => price);
    }
}
