using System.Reflection;
using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The check that a campaign states the amounts that it needs. See <see cref="RequiredForAttribute"/>.
/// </summary>
public static class RequiredAmounts
{
    private const string Code = "AMOUNT_MISSING";

    /// <summary>The funds that 0.1.0 gave a rollup without <c>tvl</c>.</summary>
    private const string ReleasedTvl = "2B USD";

    /// <summary>Migrates a campaign that 0.1.0 stored, by stating the funds that this version asks for.</summary>
    /// <param name="text">The campaign.</param>
    /// <param name="problems">The errors of reading it.</param>
    /// <param name="catalog">The component kinds.</param>
    /// <returns>The new text, or null if no amount is missing.</returns>
    public static string? Migrate(string text, DiagnosticBag problems, ComponentCatalog catalog)
    {
        var refused = problems.Sorted().Where(problem => problem.Code == Code).Select(p => (p.Line, p.Column)).ToList();
        var ignored = new DiagnosticBag();
        if (refused.Count == 0
            || SpecReader.Read("campaign", Encoding.UTF8.GetBytes(text), ignored) is not SpecMap root)
        {
            return null;
        }

        var names = IncludedFiles.FindInstances(root)!.Entries
            .Where(entry => refused.Contains((entry.Value.Line, entry.Value.Column))).Select(entry => entry.Key)
            .ToList();
        var stated = CampaignOverrides.Apply(
            "campaign", root, names.ConvertAll(name => $"{name}.tvl={ReleasedTvl}"), catalog, ignored);
        var notes = names.ConvertAll(name => new Adjustment($"{name} states no tvl, so {ReleasedTvl} is assumed"));
        return stated is null || names.Count == 0
            ? null
            : CampaignAdjustments.Rewrite(text, CampaignAdjustments.Record(stated, notes));
    }

    /// <summary>Reports each amount that is needed, but is 0 and not varied.</summary>
    internal static void Check(Campaign campaign, BoundScenario system, DiagnosticBag problems)
    {
        foreach (var owner in campaign.Instances)
        {
            foreach (var parameter in owner.Kind.Parameters)
            {
                var key = $"{owner.Name}.{parameter.Name}";
                bool IsMissing() => owner.Values[owner.Kind.IndexOf(parameter.Name)] == 0
                    && !campaign.Sweep.Axes.Concat(campaign.StressCases.Axes).Any(axis => axis.Sets(key));
                if (parameter.Property.GetCustomAttribute<RequiredForAttribute>() is { Names: var names } && IsMissing()
                    && ListUses(campaign, owner, names).FirstOrDefault() is { } use)
                {
                    problems.Add(system.Locations[owner.Name], Code, $"{use} depends on {key}, which has no default; "
                        + $"state it, as in '{parameter.Name}: {parameter.Unit!.Example}'");
                }
            }
        }
    }

    private static IEnumerable<string> ListUses(Campaign campaign, InstanceSpec owner, IReadOnlyList<string> names)
    {
        var judged = campaign.CriterionStatistics().Select(criterion => criterion.Measure).ToList();
        var measures = judged.SelectMany(index => campaign.Measures[index].GetMeasuredTerms(index))
            .Select(term => campaign.Measures[term])
            .Select(measure => (Owner: campaign.Instances[measure.Instance].Name, measure.Port.Name));
        var figures = judged.SelectMany(index => campaign.Measures[index].FigureTerms)
            .Select(term => (term.Owner, Name: term.Figure));
        var criteria = measures.Concat(figures).Where(use => use.Owner == owner.Name && names.Contains(use.Name));

        // The theft of an owner's keys is a theft from all that it owns.
        var owners = owner.Slots.Values.SelectMany(targets => targets).ToHashSet();
        bool Strikes(ShockSpec shock, string target) => target == owner.Name
            ? names.Contains(shock.Kind.Shock!.StressInput)
            : owners.Contains(target) && campaign.Instances.First(spec => spec.Name == target).Kind
                is { Family: Family.Governance } kind
                    && kind.FindPort(shock.Kind.Shock!.StressInput) is { StartsLoss: true };
        var shocks = campaign.Shocks.Where(shock => shock.Targets.Any(target => Strikes(shock, target)));
        var readers = campaign.Instances.Where(reader => reader.Kind.Ports.Any(port =>
            port.Route is { Slots: [var slot], IsOptional: false } route && names.Contains(route.Port)
            && reader.Slots.GetValueOrDefault(slot, []).Contains(owner.Name)));
        var written = owner.WrittenParameters.Intersect(names)
            .Where(name => owner.Values[owner.Kind.IndexOf(name)] != 0)
            .Select(parameter => $"{owner.Name}.{parameter}");
        return criteria.Select(use => $"{use.Owner}.{use.Name}").Concat(written)
            .Concat(shocks.Select(shock => $"the shock {Diagnostic.Quote(shock.Name)}"))
            .Concat(readers.Select(reader => Diagnostic.Quote(reader.Name)));
    }
}
