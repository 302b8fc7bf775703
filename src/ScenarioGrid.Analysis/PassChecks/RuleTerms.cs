using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The durations of rules that outlast the horizon, such as an expiry or a delay.</summary>
/// <remarks>Markets are calm after the horizon, so such a term never meets the prices that it could.</remarks>
internal static class RuleTerms
{
    /// <summary>Returns each connected rule whose longest duration does not end within the horizon.</summary>
    public static IEnumerable<(InstanceSpec Rule, double Duration)> FindUnfinished(
        Campaign campaign, double[] settings)
    {
        double FindLongest(InstanceSpec rule)
        {
            var values = new ScenarioInputs(campaign, settings).GetValues(rule.Name, rule.Kind, rule.Values);
            var durations = rule.Kind.Parameters.Zip(values).Where(pair => pair.First.Unit == Second.Info);
            return durations.Select(pair => pair.Second).Where(double.IsFinite).Append(0).Max();
        }

        return campaign.Instances.Where(rule => rule.Kind.Program is { Reads.Length: > 0 } or { Driven.Length: > 0 })
            .Select(rule => (rule, Duration: FindLongest(rule))).Where(term => term.Duration >= campaign.Grid.Horizon);
    }

    /// <summary>Returns the reason why a configuration needs a longer horizon, or null.</summary>
    public static Finding? FindUnpriced(Campaign campaign, double[] settings)
    {
        // A tenth more lets the rule take a step after the term.
        const double Tenths = 11;
        var moving = campaign.Instances
            .Where(spec => spec.Kind.Family is Family.Markets or Family.Oracles or Family.Venues)
            .Select(spec => spec.Name).ToHashSet();
        var (rule, duration) = FindUnfinished(campaign, settings)
            .Where(term => term.Rule.Kind.Program!.Reads.Any(link => moving.Contains(link.Instance)))
            .OrderByDescending(term => term.Duration).FirstOrDefault();
        return rule is null
            ? null
            : new Finding(FindingCode.RuleOutlastsHorizon, FindingSeverity.Error) { Subject = rule.Name }
                .With("duration", duration).With("horizon", duration * Tenths / 10);
    }
}
