using System.Globalization;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>The sentences and tables that describe a <see cref="BookExposure"/>.</summary>
/// <param name="exposure">The figures.</param>
public sealed class ExposureText(BookExposure exposure)
{
    /// <summary>The assumptions behind all figures.</summary>
    public const string Assumptions = "Liquidatable debt is the whole debt of the accounts whose health factor is "
        + "below 1, valued at the prices after the move. It is not a forecast of liquidations or losses: moves are "
        + "instant, oracles follow them, borrowers do nothing, and there is no interest, bonus, slippage or gas.";

    private const int AddressLength = 42;

    /// <summary>The fall of all volatile assets that the summary quotes.</summary>
    private const double QuotedFall = -0.3;

    /// <summary>The size of the move of one asset that the summary quotes.</summary>
    private const double QuotedDepeg = 0.1;

    /// <summary>The totals, the concentration and the debt at risk at the start and after two moves.</summary>
    public IReadOnlyList<string> Summary =>
    [
        $"{Integer(exposure.Accounts)} accounts supply {Dollars(exposure.Supplied)}. {Integer(exposure.Borrowers)} of "
            + $"them owe {Dollars(exposure.Debt)}.",
        DescribeConcentration(exposure.Concentration),
        $"At the prices of the book: {Describe(exposure.AtStart)}",
        $"After {FormatMove(QuotedFall)} in all volatile assets: {Describe(exposure.PriceMoves[0].At(QuotedFall))}",
        DescribeWorstDepeg(),
    ];

    /// <summary>The moves of the requested shock and its result, or null if there is none.</summary>
    public string? Shock => exposure.Shock is { } shock
        ? $"After {DescribeMoves(shock)}: {Describe(exposure.AfterShock)}"
        : null;

    /// <summary>A note on the volatile assets that the requested shock leaves unchanged, or null.</summary>
    public string? UnmovedFactors
    {
        get
        {
            var held = exposure.Assets.Zip(exposure.Shock?.Moves ?? [])
                .Where(pair => pair.First.Supplied + pair.First.Borrowed > 0);
            var unmoved = held
                .GroupBy(pair => pair.First.Asset.Factor, pair => pair.Second)
                .Where(factor => factor.Key != BookAsset.DollarFactor && factor.All(move => move == 0))
                .Select(factor => factor.Key).ToList();
            return unmoved.Count == 0
                ? null
                : $"Assets that follow {Prose.List(unmoved)} keep their prices. To move them too, name them or 'all'.";
        }
    }

    /// <summary>The totals of each asset, largest first.</summary>
    public TextTable Assets => new(
        "Assets, in USD. The mean threshold is that of the positions, including e-mode",
        ["asset", "follows", "price", "threshold", "mean threshold", "supplied", "borrowed"],
        [.. exposure.Assets.OrderByDescending(asset => asset.Supplied + asset.Borrowed).Select(FormatAsset)],
        textColumns: 2);

    /// <summary>The accounts with the most debt.</summary>
    public TextTable LargestAccounts => new(
        "Largest borrowers, in USD, and the smallest move of all volatile assets, or of one, that liquidates each",
        ["account", "mainly supplies", "mainly owes", "supplied", "debt", "share", "health", "all assets", "one asset"],
        [.. exposure.LargestAccounts.Select(FormatAccount)],
        textColumns: 3);

    /// <summary>The distribution of health factors.</summary>
    public TextTable Health => new(
        "Borrowers by health factor, with their debt in USD",
        ["health factor", "accounts", "debt", "share"],
        [.. exposure.Health.Select(FormatBand)]);

    /// <summary>The liquidatable debt after moves of the price factors.</summary>
    public TextTable PriceMoves => Tabulate(
        "Liquidatable debt in USD after one factor moves and the others stay (all: every factor but USD)", "factor",
        exposure.PriceMoves, ShownMoves, FormatMove);

    /// <summary>The debt above collateral after moves of the price factors.</summary>
    public TextTable Shortfalls => PriceMoves with
    {
        Caption = "Debt above collateral in USD after the same moves",
        Rows = FormatCurves(exposure.PriceMoves, ShownMoves, risk => risk.DebtAboveCollateral),
    };

    /// <summary>The liquidatable debt after moves of single assets.</summary>
    public TextTable Depegs => Tabulate(
        "Liquidatable debt in USD after a depeg: one asset moves and all other prices stay", "asset",
        exposure.Depegs, ShownDepegs, FormatMove);

    /// <summary>The debt above collateral after moves of single assets.</summary>
    public TextTable DepegShortfalls => Depegs with
    {
        Caption = "Debt above collateral in USD after the same depegs",
        Rows = FormatCurves(exposure.Depegs, ShownDepegs, risk => risk.DebtAboveCollateral),
    };

    /// <summary>A table of the failures of pegged collateral, or no table if the book has none.</summary>
    public IReadOnlyList<TextTable> PegFailures => PegText.Tabulate(exposure);

    /// <summary>The liquidatable debt after cuts of thresholds.</summary>
    public TextTable ThresholdCuts => Tabulate(
        "Liquidatable debt in USD after a liquidation threshold is cut, in e-mode too", "asset",
        exposure.ThresholdCuts, [0.01, 0.02, 0.03, 0.05, 0.1], cut => $"-{QuantityFormat.Number(100 * cut)} pt");

    private static double[] ShownMoves => [-0.5, -0.3, -0.2, -0.1, -0.05, 0.1, 0.2, 0.5];

    private static double[] ShownDepegs => [-0.2, -0.1, -0.05, -0.03, -0.01, 0.01, 0.05, 0.1];

    /// <summary>Returns the range of a band, such as "1.05 to 1.1".</summary>
    internal static string FormatRange(HealthBand band) => band switch
    {
        { From: 0 } => $"below {QuantityFormat.Number(band.To)}",
        { To: double.PositiveInfinity } => $"{QuantityFormat.Number(band.From)} or more",
        _ => $"{QuantityFormat.Number(band.From)} to {QuantityFormat.Number(band.To)}",
    };

    private static string Integer(int count) => count.ToString("N0", CultureInfo.InvariantCulture);

    private static string Dollars(double value) => value is > 0 and < 1 ? "< $1" : $"${Amount(value)}";

    private static string Amount(double dollars) =>
        dollars is > 0 and < 1 ? "<1" : Figures.FormatPrecise(Math.Round(dollars), Count.Info);

    private static string Percent(double share) => (100 * share).ToString("0.0", CultureInfo.InvariantCulture) + " %";

    private static string FormatMove(double move) => $"{(move > 0 ? "+" : "")}{QuantityFormat.Number(100 * move)} %";

    private static string DescribeConcentration(Concentration shares) =>
        $"The largest borrower owes {Percent(shares.LargestShare)} of the debt, the 10 largest "
        + $"{Percent(shares.Top10Share)} and the 100 largest {Percent(shares.Top100Share)}. The debt is as "
        + $"concentrated as that of {QuantityFormat.Number(Math.Round(shares.EffectiveBorrowers, 1))} equal borrowers.";

    private static string[] FormatAsset(AssetExposure total) =>
    [
        total.Asset.Name, total.Asset.Factor, total.Asset.Price.ToString("G6", CultureInfo.InvariantCulture),
        Percent(total.Asset.Threshold), Percent(total.MeanThreshold), Amount(total.Supplied), Amount(total.Borrowed),
    ];

    private static TextTable Tabulate(
        string caption, string subject, IReadOnlyList<RiskCurve> curves, double[] changes, Func<double, string> format)
    {
        var rows = FormatCurves(curves, changes, risk => risk.LiquidatableDebt);
        return new TextTable(caption, [subject, .. changes.Select(format)], []) { Rows = rows };
    }

    private static TextRow[] FormatCurves(
        IReadOnlyList<RiskCurve> curves, double[] changes, Func<DebtAtRisk, double> select) =>
        [.. curves.Select(curve => new TextRow([curve.Name, .. changes.Select(x => Amount(select(curve.At(x))))]))];

    private string[] FormatAccount(AccountExposure account) =>
    [
        account.Id.Length >= AddressLength ? $"{account.Id[..8]}...{account.Id[^6..]}" : account.Id,
        account.MainCollateral ?? "nothing",
        account.MainDebt,
        Amount(account.Value.Collateral),
        Amount(account.Value.Debt),
        Percent(account.Value.Debt / exposure.Debt),
        Figures.FormatPrecise(account.Value.HealthFactor, Number.Info),
        account.LiquidationMove is { } move ? FormatMove(Math.Round(move, 3)) : "never",
        account.NearestMove is { } nearest ? $"{nearest.Asset} {FormatMove(Math.Round(nearest.Move, 3))}" : "-",
    ];

    private string[] FormatBand(HealthBand band) =>
        [FormatRange(band), Integer(band.Accounts), Amount(band.Debt), Percent(band.Debt / exposure.Debt)];

    private string DescribeWorstDepeg()
    {
        var (curve, move) = exposure.Depegs
            .SelectMany(_ => new[] { -QuotedDepeg, QuotedDepeg }, (curve, move) => (Curve: curve, Move: move))
            .MaxBy(depeg => depeg.Curve.At(depeg.Move).LiquidatableDebt);
        return $"After {FormatMove(move)} in {curve.Name} alone, the worst move of that size in one asset: "
            + Describe(curve.At(move));
    }

    private string DescribeMoves(PriceShock shock)
    {
        var groups = exposure.Assets.Zip(shock.Moves)
            .Where(pair => pair.Second != 0)
            .GroupBy(pair => pair.Second, pair => pair.First.Asset.Name)
            .Select(group => $"{FormatMove(group.Key)} in {Prose.List(group)}");
        return string.Join("; ", groups.DefaultIfEmpty("no move"));
    }

    private static string Describe(DebtAtRisk risk) =>
        $"{Dollars(risk.LiquidatableDebt)} is liquidatable in {Integer(risk.LiquidatableAccounts)} "
        + $"{(risk.LiquidatableAccounts == 1 ? "account" : "accounts")}, and debt above collateral is "
        + $"{Dollars(risk.DebtAboveCollateral)}.";
}
