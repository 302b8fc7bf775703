using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>The picture of the largest mean loss of each instance, today and in the reported configuration.</summary>
internal static class SpreadChart
{
    private const int MaxLosses = 10;

    /// <summary>Creates the picture, or returns null unless several instances lose in one named case.</summary>
    /// <param name="sweep">The configurations.</param>
    /// <param name="instances">The instances, wired as in the reported configuration.</param>
    public static Chart? Create(PlottedSweep sweep, IReadOnlyList<InstanceSpec> instances)
    {
        // A loss ranks by the configuration in which it is larger, so that a change cannot hide one that it creates.
        var summary = sweep.Summary;
        var cases = (summary.LossesByCase is [] ? summary.Losses : summary.LossesByCase)
            .OrderByDescending(loss => loss.Mean).GroupBy(loss => loss.Case);
        if (cases.FirstOrDefault(own => own.DistinctBy(loss => loss.Instance).Count() > 1) is not { } losses)
        {
            return null;
        }

        var ranked = losses.DistinctBy(loss => loss.Instance).ToList();
        var dependants = FindDependants(instances, ranked[0].Instance);
        var source = ranked.Skip(1).Any(loss => dependants.Contains(loss.Instance)) ? ranked[0] : null;
        var others = ranked.FindAll(loss => loss != source);
        var today = summary.Today?.Cell == sweep.Reported.Cell ? null : summary.Today;
        SpreadLoss Compare(LossByInstance loss)
        {
            double GetMean(long cell) => losses
                .Where(other => other.Cell == cell && other.Instance == loss.Instance && other.Type == loss.Type)
                .Select(other => other.Mean).FirstOrDefault();
            var after = GetMean(sweep.Reported.Cell);
            double? before = today is null ? null : GetMean(today.Cell);
            var sign = loss.IsPartial ? "≥" : "";
            var text = before is { } mean ? $"{sign}{Format(mean)} → {sign}{Format(after)}" : sign + Format(after);
            return new SpreadLoss(loss.Instance, loss.Type, before, after, text)
            {
                Chain = loss.Chain,
                DependsOnSource = dependants.Contains(loss.Instance),
            };
        }

        var rows = others.Take(MaxLosses).GroupBy(loss => loss.Chain).SelectMany(chain => chain).Select(Compare);
        var plot = new SpreadPlot(source is null ? null : Compare(source), [.. rows]);
        var type = plot.Losses.DistinctBy(loss => loss.Type).Count() == 1 ? plot.Losses[0].Type : "losses";
        var change = today is null ? "" : $", today → {sweep.FindRole(sweep.Reported.Cell)?.ToLowerInvariant()}";
        var scope = others.Count > MaxLosses ? $" Largest {MaxLosses} of {others.Count}." : "";
        scope += ranked[0].IsPartial ? " Cut off at the horizon." : "";
        var place = losses.Key.Length > 0 ? $" in {losses.Key}" : "";
        return new Chart(
            "spread", "Where the loss spreads", $"Mean {type}{place}{change}. Losses can overlap.{scope}", [plot]);
    }

    private static string Format(double dollars) => Figures.Compact(Figures.FormatSampled(dollars, Usd.Info));

    /// <summary>Returns the instances that are wired to one, directly or through others.</summary>
    private static HashSet<string> FindDependants(IReadOnlyList<InstanceSpec> instances, string source)
    {
        HashSet<string> found = [];
        Queue<string> pending = new([source]);
        while (pending.TryDequeue(out var name))
        {
            var readers = instances.Where(instance => instance.Slots.Values.Any(names => names.Contains(name)));
            foreach (var reader in readers.Where(reader => reader.Name != source && found.Add(reader.Name)))
            {
                pending.Enqueue(reader.Name);
            }
        }

        return found;
    }
}
