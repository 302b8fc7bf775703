using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>The charts of a <see cref="BookExposure"/>.</summary>
internal static class ExposureCharts
{
    private const string Liquidatable = "liquidatable debt";
    private const string AboveCollateral = "debt above collateral";
    private const int Height = 320;

    /// <summary>Creates the chart of the debt at risk after moves of a price factor.</summary>
    public static Chart CreatePriceMoves(BookExposure exposure) =>
        CreateCurves("moves", "Factor", "price move (%)", exposure.PriceMoves) with
        {
            Title = "Debt at risk per price move",
            About = "The assets that follow the factor move together, as collateral and as debt. Other factors stay, "
                + "even those of staked or wrapped forms of the asset. For a fall of the market, choose 'all'.",
        };

    /// <summary>Creates the chart of the debt at risk after moves of one asset.</summary>
    public static Chart CreateDepegs(BookExposure exposure) =>
        CreateCurves("depegs", "Asset", "price move (%)", exposure.Depegs) with
        {
            Title = "Debt at risk per depeg",
            About = "One asset moves and all other prices stay. Assets are ordered by their effect.",
        };

    /// <summary>Creates the chart of the debt at risk after cuts of a threshold.</summary>
    public static Chart CreateThresholdCuts(BookExposure exposure) =>
        CreateCurves("cuts", "Collateral", "cut (percentage points)", exposure.ThresholdCuts) with
        {
            Title = "Debt at risk per threshold cut",
            About = "The liquidation threshold of every position in the asset is lowered, at the prices of the book.",
        };

    /// <summary>Creates the histogram of debt by health factor.</summary>
    public static Chart CreateHealth(BookExposure exposure)
    {
        var unit = DisplayUnit.Choose(Usd.Info, exposure.Health.Select(band => band.Debt));
        string[] ranges = [.. exposure.Health.Select(ExposureText.FormatRange)];
        var bars = new
        {
            type = "bar",
            name = unit.Label("debt"),
            barMaxWidth = ChartOptions.BarWidth,
            itemStyle = new { color = ChartOptions.Color("accent") },
            data = exposure.Health.Select(band => unit.Convert(band.Debt)).ToArray(),
        };
        return new Chart
        {
            Id = "health",
            Title = "Debt by health factor",
            About = "Accounts below 1 are liquidatable. A loop of correlated assets can be near 1 and survive a crash.",
            Option = CreateOption(ChartOptions.CategoryAxis("health factor", ranges, isHorizontal: true), unit, [bars]),
            Table = "columns",
            Head = ["health factor", unit.Label("debt")],
            Height = Height,
        };
    }

    private static Chart CreateCurves(string id, string subject, string change, IReadOnlyList<RiskCurve> curves)
    {
        var unit = DisplayUnit.Choose(Usd.Info, curves.Select(curve => curve.MaxLiquidatableDebt));
        var axis = ChartOptions.ValueAxis(change, isHorizontal: true);
        axis["min"] = Math.Round(100 * curves[0].Changes[0]);
        axis["max"] = Math.Round(100 * curves[0].Changes[^1]);
        object CreatePatch(RiskCurve curve) => new
        {
            series = new[]
            {
                GetPoints(curve, risk => unit.Convert(risk.LiquidatableDebt)),
                GetPoints(curve, risk => unit.Convert(risk.DebtAboveCollateral)),
            },
        };

        return new Chart
        {
            Id = id,
            Title = "",
            About = "",
            Option = CreateOption(axis, unit, [CreateLine(Liquidatable, "accent"), CreateLine(AboveCollateral, "bad")]),
            Pickers = [new Picker(subject, [.. curves.Select(curve => curve.Name)])],
            Patches = curves.Index().ToDictionary(curve => $"{curve.Index}", curve => CreatePatch(curve.Item)),
            Table = "columns",
            Head = [change, unit.Label(Liquidatable), unit.Label(AboveCollateral)],
            Height = Height,
        };
    }

    private static object GetPoints(RiskCurve curve, Func<DebtAtRisk, double?> select) => new
    {
        data = curve.Changes.Zip(curve.Risks, (x, risk) => new[] { Math.Round(100 * x), select(risk) }).ToArray(),
    };

    private static object CreateLine(string name, string colour) => new
    {
        type = "line",
        name,
        symbol = "circle",
        symbolSize = 6,
        itemStyle = new { color = ChartOptions.Color(colour) },
    };

    private static object CreateOption(object xAxis, DisplayUnit unit, object[] series) => new
    {
        animation = false,
        textStyle = ChartOptions.TextStyle,
        tooltip = ChartOptions.CreateTooltip("category", "axis"),
        legend = series.Length > 1 ? ChartOptions.Legend(Liquidatable, AboveCollateral) : null,
        grid = ChartOptions.Grid(top: 40),
        xAxis,
        yAxis = ChartOptions.ValueAxis(unit.Label("debt"), scale: false),
        series,
    };
}
