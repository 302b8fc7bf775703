using System.Reflection;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>A loss in the base case that no limit covers. See <see cref="BorneByAttribute"/>.</summary>
/// <param name="Measure">The measure.</param>
/// <param name="Bearer">The party that bears the loss.</param>
/// <param name="Mean">The mean in dollars.</param>
/// <param name="ExpectedShortfall">The mean of the worst 1 % of the paths in dollars.</param>
public sealed record UncoveredLoss(MeasureSpec Measure, string Bearer, double Mean, double ExpectedShortfall)
{
    /// <summary>A loss below one dollar is treated as rounding error.</summary>
    private const double MinLoss = 1;

    /// <summary>Returns the uncovered losses of a configuration, with the largest expected shortfall first.</summary>
    public static IReadOnlyList<UncoveredLoss> Find(ScenarioPlan plan, ResultLookup results, EvaluatedCell cell)
    {
        var campaign = results.Campaign;
        var wired = plan.WiringVariants.ResolveCampaign(campaign, plan.Cells.Settings(cell.Index));
        var unused = UnusedAlternatives.Find(plan, cell.Index);
        var outside = Enumerable.Range(0, wired.Instances.Count).Where(i => IsOutsideVenue(wired, i)).ToHashSet();
        bool IsOfSystem(MeasureSpec measure) => measure is { IsSum: false, Slot: null }
            && !unused.Contains(campaign.Instances[measure.Instance].Name) && !outside.Contains(measure.Instance);

        var measures = campaign.Measures.Index().Where(measure => IsOfSystem(measure.Item));
        var losses = measures.Select(measure => Evaluate(wired, results, cell, measure.Index)).OfType<UncoveredLoss>();
        return [.. losses.OrderByDescending(loss => loss.ExpectedShortfall)];
    }

    /// <summary>Returns true for a venue that the campaign neither sweeps nor judges.</summary>
    /// <remarks>Its losses to arbitrage are a running cost before fees, and would hide the protocol's losses.</remarks>
    private static bool IsOutsideVenue(Campaign campaign, int instance) =>
        campaign.Instances[instance] is { Kind.Family: Family.Venues } venue
        && campaign.Sweep.Axes.All(axis => !axis.HasOwner(venue.Name))
        && !campaign.CriterionStatistics().Any(criterion => Reads(campaign, criterion.Measure, instance));

    /// <summary>Returns true if a measure, or any simulated term of a sum, belongs to an instance.</summary>
    private static bool Reads(Campaign campaign, int measure, int instance) =>
        campaign.Measures[measure].Instance == instance
        || campaign.Measures[measure].Terms.Any(term => campaign.Measures[term].Instance == instance);

    /// <summary>Returns the value of a parameter in a cell, or of the exact figure that replaces it.</summary>
    private static double GetAmount(Campaign campaign, EvaluatedCell cell, InstanceSpec owner, string name)
    {
        var index = owner.Kind.IndexOf(name);
        if (owner.Kind.Parameters[index].ExclusionReason is not null)
        {
            var analysis = new ExactAnalysis(new ScenarioPlan(campaign), [.. cell.Settings]);
            return analysis.FindFigure(owner.Name, name)?.Compute() ?? owner.Values[index];
        }

        return Axis.Assign(campaign.Sweep.Axes, cell.Settings)
            .Where(pair => pair.Axis.Name == $"{owner.Name}.{name}").Select(pair => pair.Value)
            .FirstOrDefault(owner.Values[index]);
    }

    private static UncoveredLoss? Evaluate(Campaign wired, ResultLookup results, EvaluatedCell cell, int index)
    {
        var campaign = results.Campaign;
        var measure = campaign.Measures[index];
        var owner = campaign.Instances[measure.Instance];
        var loss = measure.Port.Property.GetCustomAttribute<BorneByAttribute>()
            ?? (measure.Port.IsLoss ? new BorneByAttribute($"the users of {owner.Name}") : null);
        if (loss is null)
        {
            return null;
        }

        var scale = loss.ShareOf.Where(name => owner.Kind.IndexOf(name) >= 0)
            .Select(name => GetAmount(campaign, cell, owner, name)).FirstOrDefault(1);
        var mean = scale * results.GetValue(cell.Index, measure.Name, "mean") ?? 0;
        var tail = scale * results.GetValue(cell.Index, measure.Name, "es99") ?? mean;
        return tail >= MinLoss && !LossCoverage.IsLimited(wired, wired.Measures[index])
            ? new UncoveredLoss(measure, loss.Bearer, mean, tail)
            : null;
    }
}
