using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Tables;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>The charts of a <see cref="BookExposure"/>.</summary>
internal static class ExposureCharts
{
    private static readonly ChartAxis DebtAxis = ChartAxis.Create("Debt", Usd.Info, []);

    public static Chart CreatePriceMoves(BookExposure exposure) => new(
        "moves", "Debt at risk per price move",
        "The assets that follow the factor move together, as collateral and as debt. Other factors stay, "
            + "even those of staked or wrapped forms of the asset. For a fall of the market, choose 'all'.",
        [.. exposure.PriceMoves.Select(curve => CreatePlot("Price move", curve))]);

    public static Chart CreateDepegs(BookExposure exposure) => new(
        "depegs", "Debt at risk per depeg",
        "One asset moves and all other prices stay. Assets are ordered by their effect.",
        [.. exposure.Depegs.Select(curve => CreatePlot("Price move", curve))]);

    public static Chart CreateThresholdCuts(BookExposure exposure) => new(
        "cuts", "Debt at risk per threshold cut",
        "The liquidation threshold of every position in the asset is lowered, at the prices of the book.",
        [.. exposure.ThresholdCuts.Select(curve => CreatePlot("Cut, in percentage points", curve))]);

    public static Chart CreateHealth(BookExposure exposure)
    {
        var x = new ChartAxis("Health factor") { Categories = [.. exposure.Health.Select(ExposureText.FormatRange)] };
        var bars = exposure.Health.Select((band, index) => new ChartPoint(index, band.Debt));
        return new Chart(
            "health", "Debt by health factor",
            "Accounts below 1 are liquidatable. A loop of correlated assets can be near 1 and survive a crash.",
            [new CartesianPlot(x, DebtAxis, [new("Debt", SeriesStyle.Bars, ChartColour.Accent, [.. bars])])]);
    }

    private static CartesianPlot CreatePlot(string change, RiskCurve curve)
    {
        var liquidatable = curve.Changes.Zip(curve.Risks, (x, risk) => new ChartPoint(x, risk.LiquidatableDebt));
        var uncovered = curve.Changes.Zip(curve.Risks, (x, risk) => new ChartPoint(x, risk.DebtAboveCollateral));
        ChartSeries[] series =
        [
            new("Liquidatable debt", SeriesStyle.ConnectedPoints, ChartColour.Accent, [.. liquidatable]),
            new("Debt above collateral", SeriesStyle.ConnectedPoints, ChartColour.Choice, [.. uncovered]),
        ];
        var axis = ChartAxis.Create(change, Fraction.Info, curve.Changes);
        return new CartesianPlot(axis, DebtAxis, series) { Name = curve.Name, HasLegend = true };
    }
}
