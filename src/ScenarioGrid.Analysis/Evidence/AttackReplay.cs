using System.Globalization;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Evidence;

/// <summary>The command-line arguments that repeat an attack which a search found.</summary>
public static class AttackReplay
{
    /// <summary>Returns the arguments that follow <c>run FILE</c>, without quotes for a shell.</summary>
    /// <remarks>
    /// They select the configuration, pin the tactic and choose the paths on which it was confirmed. A tactic of a
    /// stress case appears in that stress case of the new run.
    /// </remarks>
    /// <param name="campaign">The campaign, including the cells that were added after the sweep.</param>
    /// <param name="attack">The result of the tactic.</param>
    /// <param name="excluded">The attacks that the run excluded from its cases, or null for none.</param>
    public static IReadOnlyList<string> GetArguments(
        Campaign campaign, AttackCaseResult attack, IEnumerable<ExcludedAttack>? excluded = null)
    {
        var absent = (excluded ?? [])
            .Where(e => e.Cell == attack.Cell && e.StressCase == attack.StressCase && e.Attack != attack.Attack)
            .Select(entry => $"{campaign.Instances.First(spec => spec.Name == entry.Attack).OverrideName}.severity=0");
        var overrides = SelectCell(campaign, attack.Cell).Concat(GetOverrides(campaign, attack)).Concat(absent);
        var paths = Math.Max(1, attack.Profit.Paths);
        return
        [
            .. overrides.SelectMany(text => (string[])["--set", text]),
            "--seed", unchecked(campaign.Seed + attack.SeedOffset).ToString(CultureInfo.InvariantCulture),
            "--paths", paths.ToString(CultureInfo.InvariantCulture),
        ];
    }

    /// <summary>Returns the values of <c>--set</c> that pin the tactic, such as "push.holdTime=24s".</summary>
    public static IReadOnlyList<string> GetOverrides(Campaign campaign, AttackCaseResult attack)
    {
        var spec = campaign.Instances.First(instance => instance.Name == attack.Attack);
        string Format(InputOverride input) => spec.Kind.Parameters.FirstOrDefault(p => p.Name == input.Name) switch
        {
            { Choices: { } choices } => choices[(int)input.Value],
            { IsSwitch: true } => input.Value != 0 ? "true" : "false",
            var parameter => QuantityFormat.Exact(input.Value, parameter?.Unit ?? Second.Info)
                .Replace(" s", "s", StringComparison.Ordinal),
        };
        return
        [
            .. attack.Tactic.Select(input => $"{spec.OverrideName}.{input.Name}={Format(input)}"),
            $"{spec.OverrideName}.fixed=all",
        ];
    }

    private static string[] SelectCell(Campaign campaign, long cell)
    {
        var sweep = campaign.Sweep;
        var number = sweep.Only?[(int)cell] ?? cell;
        var isInFile = number < sweep.Cells || cell == campaign.Current || sweep.GetPresetLabel(cell) is not null;
        if (sweep.Axes.Count == 0)
        {
            return [];
        }

        // A subset keeps the time grid of the full sweep. The points of a sampled design depend on the seed.
        if (isInFile && sweep.Design == Design.Grid && sweep.Axes.Any(axis => axis.IsSwept))
        {
            return [FormattableString.Invariant($"sweep.only=[{number}]")];
        }

        var settings = new CellGrid(sweep, campaign.Seed).Settings(cell);
        var levels = sweep.Axes.Zip(
            settings, (axis, value) => $"{axis.YamlKey}: [{CellFilter.FormatExactly(axis, value)}]");
        return [$"sweep={{{string.Join(", ", levels)}}}", "presets=", "current="];
    }
}
