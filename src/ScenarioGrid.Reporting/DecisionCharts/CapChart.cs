using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Drawing;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Memo;

namespace ScenarioGrid.Reporting.DecisionCharts;

/// <summary>The loss against a swept cap, with the limit.</summary>
internal static class CapChart
{
    /// <summary>Returns the chart, or null if the figure does not depend on the cap.</summary>
    public static Picture? Create(MemoContext context, CapSweep sweep)
    {
        var figure = sweep.Criteria[0];
        var cells = sweep.Cells;
        double GetPosition(int row) => (double)row / (cells.Count - 1);
        double GetBaseValue(EvaluatedCell cell) => context.GetEstimate(cell, figure).Value;
        Curve Trace(string name, Paint paint, Func<EvaluatedCell, double> getValue)
        {
            var values = cells.Select(getValue).Select(value => value < Figures.MinUnlimited ? value : double.NaN);
            return new(name, paint, [.. values.Select((y, row) => (GetPosition(row), y))]) { HasMarkers = true };
        }

        List<Curve> curves =
        [
            Trace("Worst stress case", Paint.Unsure, sweep.GetStressedValue),
            Trace(figure.IsExact ? "Exact figure" : "Base case", Paint.Accent, GetBaseValue),
        ];
        var isStressHidden = cells.All(c => figure.Format(sweep.GetStressedValue(c)) == figure.Format(GetBaseValue(c)));
        curves.RemoveAll(curve => CountValues(curve) == 0 || (isStressHidden && curve.Paint == Paint.Unsure));
        if (curves.TrueForAll(curve => CountValues(curve) == 1))
        {
            return null;
        }

        if (figure.Limit is { Limit: var limit })
        {
            curves.Insert(0, new Curve($"Limit {figure.LimitText}", Paint.Bad, [(0, limit), (1, limit)]));
        }

        var picture = new Picture($"{figure.Label}, by {context.NameParameter(sweep.Axis)}");
        var chart = new LineChart(picture, figure.Unit, curves);
        var unit = context.Data.Axes[sweep.Axis].Unit!;
        foreach (var (row, cell) in cells.Index().OrderBy(entry => CapSweep.GetRole(context, entry.Item).Length == 0))
        {
            var cap = context.FormatSetting(sweep.Axis, cell.Settings[sweep.Axis]);
            var verdict = context.FormatVerdict(cell);
            var paint = new VerdictLabel(verdict.Verdict ?? Verdict.Undecided).TextPaint;
            var word = context.IsPartlyChecked(cell) ? "holds*" : verdict.Text;
            chart.AddTick(
                GetPosition(row), (BookFigures.RemoveSymbol(cap, unit), Paint.Ink), (word, paint),
                (CapSweep.GetRole(context, cell), Paint.Accent));
            picture.Describe($"{cap}: {figure.Format(GetBaseValue(cell))} {verdict.Text}.");
        }

        chart.AddAxisTitle($"Tested caps in {unit.Symbol}, evenly spaced");
        if (picture.Shapes.Any(shape => shape is Caption { Text: "holds*" }))
        {
            picture.AddNote("* Not every check was made.");
        }

        return picture;
    }

    private static int CountValues(Curve curve) =>
        curve.Points.Select(point => point.Y).Where(double.IsFinite).Distinct().Count();
}
