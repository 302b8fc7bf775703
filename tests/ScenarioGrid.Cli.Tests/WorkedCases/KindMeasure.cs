using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Reporting.Reference;

namespace ScenarioGrid.Cli.Tests.WorkedCases;

/// <summary>A measure or a family of exact figures of one kind, such as the delay of a multisig bridge.</summary>
/// <remarks>Kinds that share a part give it different inputs, so the case of one kind covers no other.</remarks>
internal sealed record KindMeasure(string Kind, string Name)
{
    /// <summary>Returns what the limits, objectives and costs of a campaign read in any configuration.</summary>
    public static HashSet<KindMeasure> FindDeciding(Campaign campaign)
    {
        var plan = new ScenarioPlan(campaign);
        var limited = campaign.Limits.Select(limit => limit.Measure)
            .Where(measure => !campaign.Measures[measure].IsSetting);

        // The measures of a rule belong to its campaign, and not to the kind.
        var measures = limited.Union(campaign.Objectives.Select(goal => goal.Measure)).Union(campaign.Costs)
            .Where(measure => campaign.Measures[measure] is { IsSum: true } or { IsExact: true }
                || campaign.Instances[campaign.Measures[measure].Instance].Kind.Program is null).ToList();
        var isRewired = plan.Cells.Axes.Any(axis => axis.Target is AxisTarget.Slot or AxisTarget.Substitute);
        var cells = Enumerable.Range(0, isRewired ? (int)plan.Cells.Count : 1);
        return [.. cells.SelectMany(cell => measures.SelectMany(measure => GetTerms(plan, cell, measure)))];
    }

    /// <summary>Returns the terms of a sum or else the measure itself, as one configuration wires them.</summary>
    public static IEnumerable<KindMeasure> GetTerms(ScenarioPlan plan, long cell, int measure)
    {
        var campaign = plan.Campaign;
        var settings = plan.Cells.Settings(cell);
        foreach (var term in campaign.Measures[measure].GetMeasuredTerms(measure).Select(i => campaign.Measures[i]))
        {
            yield return Create(term.Slot ?? campaign.Instances[term.Instance].Name, term.Port.Name);
        }

        foreach (var term in campaign.Measures[measure].FigureTerms)
        {
            yield return Create(term.Owner, term.Figure);
        }

        KindMeasure Create(string owner, string name)
        {
            var occupant = plan.WiringVariants.ResolveInstance(owner, settings);
            var kind = campaign.Instances.First(instance => instance.Name == occupant).Kind;
            return new KindMeasure(kind.Name, WorkedMeasures.GetFamily(name));
        }
    }

    public override string ToString() => $"{Kind}.{Name}";
}
