using ScenarioGrid.Campaigns;
using ScenarioGrid.Frontiers;
using ScenarioGrid.Models.Kernel;

namespace ScenarioGrid.Reports;

/// <summary>Says what a sum that is judged is made of, and how much bad debt attackers leave: means add up, which
/// quantiles do not.</summary>
public static class Causes
{
    private const int TermsMost = 4;

    /// <summary>Sentences on the cell judged, with today's figures beside them.</summary>
    public static IEnumerable<string> Sentences(ReportData data)
    {
        ArgumentNullException.ThrowIfNull(data);
        var campaign = data.Campaign;

        // A ledger has a table of its own.
        var sums = campaign.Objectives.Select(o => o.Measure).Concat(campaign.Thresholds.Select(t => t.Measure))
            .Distinct().Select(m => campaign.Measures[m]).Where(m => m.Terms.Count > 1 && campaign.Ledger.Count == 0);
        return data.Judged is null ? []
            : sums.Select(s => Terms(data, s)).Concat(campaign.Instances.Select(i => Attackers(data, i)))
                .OfType<string>();
    }

    /// <summary>A sum as it is defined: "vaults.badDebt + 2 bridge.stolen".</summary>
    internal static string Formula(Campaign campaign, MeasureSpec sum) => string.Join(" + ",
        sum.Terms.Zip(sum.Factors, (term, factor) => Times(factor, campaign.Measures[term].Name))
            .Concat(sum.Priced.Select(p => Times(p.Price, $"{campaign.Instances[p.Instance].Name}."
                + campaign.Instances[p.Instance].Kind.Parameters[p.Parameter].Name))));

    private static string Times(double factor, string name) =>
        factor == 1 ? name : FormattableString.Invariant($"{factor:G6} {name}");

    private static string? Terms(ReportData data, MeasureSpec sum)
    {
        var terms = sum.Terms.Select(t => data.Campaign.Measures[t].Name).Zip(sum.Factors)
            .Select(t => (Name: t.First, Mean: Means(data, t.First, t.Second))).Where(t => t.Mean.Size > 0)
            .OrderByDescending(t => t.Mean.Size).Select(t => $"{t.Name} adds {t.Mean.Text(sum.Port.Unit)}").ToList();
        var told = terms.Take(TermsMost)
            .Concat(terms.Count > TermsMost || sum.Priced.Count > 0 ? ["other terms the rest"] : []);
        return terms.Count == 0 ? null : $"To {sum.Port.Words}, on average as written, {Wording.List(told)}.";
    }

    private static string? Attackers(ReportData data, InstanceSpec lender) =>
        Means(data, $"{lender.Name}.badDebtOfAttacks", 1) is { Size: >= 1 } mean
            ? $"Attackers leave {lender.Name} with bad debt of {mean.Text(Usd.Info)} on average." : null;

    private static Mean Means(ReportData data, string measure, double factor) => new(
        factor * data.ValueOf(data.Judged!.Index, measure, "mean") ?? 0,
        data.Campaign.Current is { } today ? factor * data.ValueOf(today, measure, "mean") : null);

    private readonly record struct Mean(double Judged, double? Today)
    {
        public double Size => Math.Max(Math.Abs(Judged), Math.Abs(Today ?? 0));

        public string Text(UnitInfo unit) => Spoken.Text(Judged, unit)
            + (Today is { } today && Spoken.Text(today, unit) != Spoken.Text(Judged, unit)
                ? $" (today {Spoken.Text(today, unit)})" : "");
    }
}
