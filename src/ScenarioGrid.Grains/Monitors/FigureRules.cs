using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Grains.Snapshots;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The rules for realised losses and depegs, which are news whatever the limits say.</summary>
/// <remarks>A figure is compared with its last reported level, so small steps add up. All thresholds are assumed.
/// </remarks>
internal static class FigureRules
{
    /// <summary>The dollars from which a holding or the change of a loss matters in a book of any size.</summary>
    private const double LargeAmount = 100_000;

    private const double MinShareOfDebt = 0.001;
    private const double MinLossGrowth = 0.05;
    private const double PegTolerance = 0.02;

    /// <summary>Adds new losses and depegs to the headlines of an outcome, and lasting ones to its summary.</summary>
    public static (MonitorRecord Monitor, RunProgress.Completed Outcome) ReportFigures(
        this MonitorRecord monitor, RunProgress.Completed outcome, InputReading[] readings)
    {
        Dictionary<string, double> levels = [];
        List<string> news = [];
        List<string> lasting = [];
        var figures = readings.SelectMany(reading => reading.Figures.Where(IsLoss).Concat(reading.ListPegged())
            .Select(figure => (reading.Input.Instance, Figure: figure)));
        foreach (var (instance, figure) in figures.OrderByDescending(item => IsLoss(item.Figure)))
        {
            var key = $"{instance}/{figure.Name}";
            var before = monitor.ReportedLevels.GetValueOrDefault(key, IsLoss(figure) ? 0 : GetPar(figure));
            var isNews = IsLoss(figure) ? IsLargerLoss(before, figure.Value) : IsDepeg(before, figure.Value);
            levels[key] = isNews ? figure.Value : GetNextLevel(before, figure);
            if (isNews && monitor.LastEvaluation is not null)
            {
                news.Add($"{instance}: {DescribeMove(before, figure)}");
            }
            else if (IsLoss(figure) || figure.Value < 1 - PegTolerance)
            {
                lasting.Add($"{instance}: {GetLabel(figure)} is {figure.Text}");
            }
        }

        var summary = string.Join("; ", NewsRules.Abridge(lasting).Append(outcome.Summary));
        return (monitor with { ReportedLevels = levels }, outcome with { Headlines = [.. news], Summary = summary });
    }

    /// <summary>Lists the prices of the assets that follow the dollar, and whose holdings matter at par.</summary>
    public static IEnumerable<InstanceFigure> ListPegged(this InputReading reading) => reading.Figures.Where(price =>
        price.Factor == BookAsset.DollarFactor && reading.IsMaterial(price.HeldValue / Math.Min(price.Value, 1)));

    /// <summary>Returns true unless a holding is known to be too small to matter.</summary>
    public static bool IsMaterial(this InputReading reading, double? dollars) =>
        dollars is null || dollars >= Math.Min(MinShareOfDebt * reading.GetValue("debt"), LargeAmount);

    /// <summary>Returns the value of a figure, or 0 if it is missing.</summary>
    public static double GetValue(this InputReading reading, string name) =>
        Array.Find(reading.Figures, figure => figure.Name == name)?.Value ?? 0;

    public static bool IsLargerLoss(double from, double to) =>
        to - from >= Math.Clamp(MinLossGrowth * from, ProtocolAnswers.Dust, LargeAmount);

    /// <summary>Returns true if a price has left a known level, other than by recovering towards 1 USD.</summary>
    public static bool IsDepeg(double level, double price) =>
        price < (1 - PegTolerance) * level || price > (1 + PegTolerance) * Math.Max(level, 1);

    /// <summary>Returns the level of a price that has no history. A token that accrues interest is above 1.</summary>
    public static double GetPar(InstanceFigure price) => price.Value > 1 + PegTolerance ? price.Value : 1;

    /// <summary>Returns the level after a figure that is no news. It follows improvements only.</summary>
    public static double GetNextLevel(double level, InstanceFigure figure)
    {
        if (IsLoss(figure))
        {
            return IsLargerLoss(figure.Value, level) ? figure.Value : level;
        }

        return IsDepeg(1, figure.Value) ? Math.Max(level, figure.Value) : 1;
    }

    public static string DescribeMove(double before, InstanceFigure figure) =>
        $"{GetLabel(figure)} {(figure.Value > before ? "rose" : "fell")} from {QuantityFormat.Text(before, Usd.Info)} "
        + $"to {figure.Text}";

    private static bool IsLoss(InstanceFigure figure) => figure is { Name: ProtocolAnswers.InitialBadDebt, Value: > 0 };

    private static string GetLabel(InstanceFigure figure) => IsLoss(figure) ? "realised bad debt" : figure.Label;
}
