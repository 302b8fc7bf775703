using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The binder of the section <c>goals</c>, which overrides the goals that measures declare.</summary>
internal static class GoalBinder
{
    public const string Key = "goals";

    /// <summary>The names of the goals, in the order of <see cref="MeasureGoal"/>.</summary>
    public static readonly string[] Names = ["security", "scalability", "capital-efficiency"];

    /// <summary>Returns the goals by the name of their measure.</summary>
    public static Dictionary<string, MeasureGoal> Read(SpecMap root, IEnumerable<MeasureSpec> measures, KeyReader keys)
    {
        const string Expected = "security, scalability or capital-efficiency";
        var goals = new Dictionary<string, MeasureGoal>();
        var known = measures.Select(measure => measure.BaseName);
        foreach (var entry in keys.Problems.HasErrors ? [] : keys.OptionalMap(root, Key)?.Entries ?? [])
        {
            if (keys.As<SpecScalar>(entry.Value, entry.Key, Expected) is not { } scalar)
            {
                continue;
            }

            if (!Names.Contains(scalar.Text))
            {
                keys.Problems.Add(scalar, "RANGE", $"{Diagnostic.Quote(scalar.Text)} is no goal; write {Expected}");
            }
            else if (known.Contains(entry.Key))
            {
                goals[entry.Key] = (MeasureGoal)Array.IndexOf(Names, scalar.Text);
            }
            else
            {
                // This is not an error, so that a command can remove limits and costs from a campaign.
                keys.Problems.Warn(scalar, "NO_EFFECT", $"{Diagnostic.Quote(entry.Key)} is no measure of this "
                    + $"campaign, so its goal is unused{Suggestion.Text(entry.Key, known)}");
            }
        }

        return goals;
    }
}
