using System.Reflection;
using ScenarioGrid.Analysis.Assumptions;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ParameterInfo = ScenarioGrid.Kernel.Components.ParameterInfo;

namespace ScenarioGrid.Analysis.Deciding;

/// <summary>A one-at-a-time sensitivity analysis of the limit that the reported configuration breaches most.</summary>
/// <remarks>
/// It moves the main inputs of the limited instances up and down in the failing case, on common random numbers. Only
/// the advice of the report uses the result. All constants are assumed.
/// </remarks>
internal static class RemedySearch
{
    private const int MaxInputs = 6;
    private const int MaxPaths = 64;

    /// <summary>The factor by which an input changes.</summary>
    private const double Step = 2;

    /// <summary>The same for shares and counts, which other parameters usually bound.</summary>
    private const double BoundedStep = 1.2;

    /// <summary>The share by which a figure must improve.</summary>
    private const double MinGain = 0.02;

    /// <summary>Returns the changes that help. It simulates nothing unless the reported configuration fails.</summary>
    public static InputEffect[] Run(DecisionState state, ICaseRunner runner)
    {
        var campaign = state.Campaign;
        if (state.Frontier.FindReported(campaign.Current) is not
            { Verdict: Verdict.Fail, IsRiskReduction: false, WithoutInherited: null } cell)
        {
            return [];
        }

        var breaches = RequiredCase.FindAll(campaign, cell, state.GetResult(cell.Index))
            .SelectMany(required => required.Limits.Select((own, index) => new Breach(required, index, own)))
            .Where(breach => breach.Outcome.Verdict == Verdict.Fail).ToList();
        if (breaches.MinBy(breach => breach.Outcome.Margin) is not { } worst)
        {
            return [];
        }

        var stated = worst.Case.Request with
        {
            Paths = Math.Min(worst.Case.Request.Paths, MaxPaths),
            KeepsTimeGrid = true,
            MeasuresOnlyCriteria = true,
            KeepsPathValues = true,
        };
        var probes = ListProbes(campaign, campaign.Limits[worst.Limit], stated.Settings);
        var changed = probes.Select(probe => stated with { Overrides = [.. stated.Overrides, probe.Input] });
        var results = probes.Count == 0 ? [] : runner.Run([stated, .. changed]);

        IEnumerable<InputEffect> Rank(int limit)
        {
            var gains = results.Skip(1).Select(result => GetGain(campaign, limit, results[0], result));
            var helpful = probes.Zip(gains, (probe, gain) => (Probe: probe, Gain: gain))
                .Where(trial => trial.Gain >= MinGain).OrderByDescending(trial => trial.Gain);
            return helpful.Select(trial => trial.Probe).DistinctBy(probe => probe.Input.Key)
                .Select(probe => new InputEffect(cell.Index, limit, probe.Input.Key, probe.IsHigher));
        }

        return [.. breaches.Select(breach => breach.Limit).Distinct().SelectMany(Rank)];
    }

    /// <summary>Returns the share by which a limit's figure improves, or 0 if a sign test of the paths doubts it.
    /// </summary>
    private static double GetGain(Campaign campaign, int limit, CellResult before, CellResult after)
    {
        if (before.Error is not null || after.Error is not null)
        {
            return 0;
        }

        var sign = campaign.Limits[limit].AdverseSign;
        var pairs = before.PathValues[limit].Zip(after.PathValues[limit], (from, to) => sign * (from - to)).ToList();
        var better = pairs.Count(gain => gain > 0);
        var worse = pairs.Count(gain => gain < 0);
        if (worse > 0 && better - worse <= BatchResiduals.CriticalValue * Math.Sqrt(better + worse))
        {
            return 0;
        }

        var first = new LimitSample(campaign, limit, before).Value;
        var gained = sign * (first - new LimitSample(campaign, limit, after).Value);
        return double.IsInfinity(gained) ? gained : gained / Math.Abs(first);
    }

    private static List<Probe> ListProbes(Campaign campaign, LimitSpec limit, double[] settings)
    {
        var plan = new ScenarioPlan(campaign);
        var terms = campaign.GetTerms(limit).DefaultIfEmpty(limit.Measure);
        var owners = terms.Select(term => campaign.Instances.ElementAtOrDefault(campaign.Measures[term].Instance));
        var inputs = owners.OfType<InstanceSpec>().DistinctBy(owner => owner.Name)
            .SelectMany(owner => ListInputs(plan, owner, settings));
        return [.. inputs.Where(probes => probes.Length > 0).Take(MaxInputs).SelectMany(probes => probes)];
    }

    /// <summary>Returns the probes of each main quantity that the file sets or that governs risk, unless it is swept.
    /// </summary>
    private static IEnumerable<Probe[]> ListInputs(ScenarioPlan plan, InstanceSpec owner, double[] settings)
    {
        var (kind, values) = Assumption.GetValues(plan, owner.Name, settings);
        var unused = kind.GetInactive(values).Concat(kind.GetOverridden(values)).Select(entry => entry.Parameter);
        var main = (kind.Type.GetCustomAttribute<MainParametersAttribute>()?.Names ?? []).Except(unused);
        Axis? FindAxis(string name) => plan.Campaign.Sweep.Axes.FirstOrDefault(a => a.Sets($"{owner.Name}.{name}"));
        bool IsStated(string name) => owner.WrittenParameters.Contains(name) || FindAxis(name) is not null;

        var quantities = kind.Parameters.IntersectBy(main, parameter => parameter.Name)
            .Where(parameter => parameter is { ExclusionReason: null, Choices: null, IsSwitch: false })
            .Where(parameter => FindAxis(parameter.Name) is null or { Levels: 1 });
        return quantities.Where(parameter => parameter.RiskTerm is not null || IsStated(parameter.Name))
            .OrderBy(parameter => (!IsStated(parameter.Name), parameter.RiskTerm is null))
            .Select(parameter => CreateProbes(owner.Name, parameter, values[kind.IndexOf(parameter.Name)]));
    }

    private static Probe[] CreateProbes(string owner, ParameterInfo parameter, double value)
    {
        var step = parameter.IsInteger || parameter.Unit == Fraction.Info ? BoundedStep : Step;
        double[] multiples = double.IsFinite(value) ? [value / step, value * step] : [];
        var others = multiples.Select(other => PlausibleValues.Restrict(parameter, other)).Where(v => v != value);
        return [.. others.Select(other => new Probe(new InputOverride(owner, parameter.Name, other), other > value))];
    }

    private sealed record Breach(RequiredCase Case, int Limit, LimitVerdict Outcome);

    private sealed record Probe(InputOverride Input, bool IsHigher);
}
