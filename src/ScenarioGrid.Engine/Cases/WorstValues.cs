using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Cases;

/// <summary>The replacement of final values by the worst values of any tick.</summary>
public static class WorstValues
{
    /// <summary>Returns the indices of the measures within a limit that are worse at their declared peaks.</summary>
    public static IEnumerable<int> FindTermsWithPeaks(Campaign campaign, LimitSpec limit)
    {
        foreach (var (term, adverseSign) in GetSignedTerms(campaign, limit))
        {
            var adverse = adverseSign > 0 ? Aggregation.Max : Aggregation.Min;
            if (campaign.Measures[term].Port.Peak?.Aggregation == adverse)
            {
                yield return term;
            }
        }
    }

    /// <summary>Returns true if a limit with a peak is not met at the start, and so is a target for the end.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="limit">The limit, such as a loss below zero.</param>
    /// <param name="settings">The settings of the case.</param>
    /// <remarks>Old bad debt or an empty reserve makes no target, which would favour the weaker system.</remarks>
    public static bool IsTarget(Campaign campaign, LimitSpec limit, double[] settings)
    {
        var measure = campaign.Measures[limit.Measure];
        if (measure.PricedParameters.Count + measure.FigureTerms.Count > 0)
        {
            return false;
        }

        var start = measure.Offset;
        foreach (var (position, term) in campaign.GetTerms(limit).Index())
        {
            var factor = measure.IsSum ? measure.Factors[position] : 1;
            start += factor * GetInitialValue(campaign, campaign.Measures[term], settings);
        }

        return double.IsFinite(start) && limit.Evaluate(Estimate.Exact(start, 1)).Verdict != Verdict.Pass;
    }

    /// <summary>Returns the index of each measure within a limit, with 1 if more is worse, and otherwise -1.</summary>
    public static IEnumerable<(int Term, int AdverseSign)> GetSignedTerms(Campaign campaign, LimitSpec limit)
    {
        var measure = campaign.Measures[limit.Measure];
        foreach (var (position, term) in measure.GetMeasuredTerms(limit.Measure).Index())
        {
            var factor = measure.IsSum ? measure.Factors[position] : 1;
            yield return (term, limit.AdverseSign * factor > 0 ? 1 : -1);
        }
    }

    /// <summary>Returns the campaign with the replacements that a request asks for.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="request">The request.</param>
    /// <param name="axes">The axes of the case.</param>
    /// <param name="settings">Their values, which determine the port that each measure reads.</param>
    internal static Campaign Apply(Campaign campaign, CaseRequest request, Axis[] axes, double[] settings)
    {
        if (request.MeasuresPeaks || campaign.Measures.Any(measure => measure.CountsFreeCredit))
        {
            var counts = !request.OmitsFreeCredit && !request.Overrides.Any(input => IsTactic(campaign, input));
            var terms = campaign.Limits.SelectMany(campaign.GetTerms).Where(_ => counts).ToHashSet();
            var marked = campaign.Measures.Select((own, at) => own with { CountsFreeCredit = terms.Contains(at) });
            campaign = campaign with { Measures = [.. marked] };
        }

        if (request is { MeasuresPeaks: false, ObservedBalance: null })
        {
            return campaign;
        }

        var wired = new WiringVariants(campaign, axes, withoutFeedback: false).ResolveCampaign(campaign, settings);
        MeasureSpec[] measures = [.. campaign.Measures];
        LimitSpec[] limits = [.. campaign.Limits];
        if (request.MeasuresPeaks)
        {
            var withPeaks = limits.Where(
                limit => FindTermsWithPeaks(wired, limit).Any() && !IsTarget(campaign, limit, request.Settings));
            foreach (var term in withPeaks.SelectMany(limit => FindTermsWithPeaks(wired, limit)))
            {
                measures[term] = measures[term] with { Extreme = wired.Measures[term].Port.Peak };
            }
        }

        if (request is { MeasuresPeaks: true, Continuation: not null })
        {
            Array.ForEach(limits, limit => ReadAtWorstHorizon(wired, limit, measures));
        }

        if (request.ObservedBalance is { } balance)
        {
            var lowest = new PortPeak(measures[balance].Port.Name, Aggregation.Min);
            measures[balance] = measures[balance] with { Extreme = lowest };
            limits[0] = limits[0] with { Measure = balance, Statistic = "p50" };
        }

        return campaign with { Measures = measures, Limits = limits };
    }

    /// <summary>Returns the campaign with the peaks that apply in its first configuration.</summary>
    internal static Campaign MeasurePeaks(Campaign campaign)
    {
        var settings = new CellGrid(campaign.Sweep, campaign.Seed).Settings(0);
        var request = new CaseRequest(settings, campaign.Paths) { MeasuresPeaks = true };
        return Apply(campaign, request, [.. campaign.Sweep.Axes], settings);
    }

    /// <summary>Returns true if an override sets a tactic of an attack.</summary>
    /// <remarks>The attack may then pass over a gap that it covers as stated, which is where free credit counts.
    /// </remarks>
    private static bool IsTactic(Campaign campaign, InputOverride input) => campaign.Instances
        .Where(attack => attack.Kind.IsAttack && attack.Name == input.Owner)
        .Any(attack => input.Name == WellKnownNames.Onset
            || attack.Kind.Parameters.Any(known => known.Name == input.Name && known.Role == ParameterRole.Tactic));

    /// <summary>Returns the value of a balance before the first tick, 0 for a loss or a total, or else NaN.</summary>
    private static double GetInitialValue(Campaign campaign, MeasureSpec measure, double[] settings)
    {
        if (measure.Port is { Aggregation: Aggregation.Total } or { Peak.Aggregation: Aggregation.Max })
        {
            return 0;
        }

        if (measure.Port is { Peak: null } or { IsReserve: true } or { IsCreditLoss: true, Low: >= 0 })
        {
            return double.NaN;
        }

        var plan = new ScenarioPlan(campaign);
        var owner = plan.WiringVariants.ResolveMeasure(measure, settings).Instance;
        var port = plan.WiringVariants.ResolvePort(measure, settings);
        return new ExactAnalysis(plan, settings).Instances[owner].Start() is { } started
            && port.Read(started) is Lane lane ? lane[0][0] : double.NaN;
    }

    /// <summary>Keeps the calm end of a continuation from diluting a mean, or from restoring a final value.</summary>
    private static void ReadAtWorstHorizon(Campaign campaign, LimitSpec limit, MeasureSpec[] measures)
    {
        foreach (var (term, adverseSign) in GetSignedTerms(campaign, limit))
        {
            var measure = measures[term];
            var port = campaign.Measures[term].Port;
            var canRecover = port is { Aggregation: Aggregation.Mean }
                or { Aggregation: Aggregation.Final, CensoredWhen: null };
            if (!canRecover || measure.Extreme is not null)
            {
                continue;
            }

            // The size of the bound matters only for a measure that is limited from both sides.
            var bound = adverseSign * limit.AdverseSign * limit.Limit;
            var worst = measure.WorstHorizon ?? new WorstHorizon(campaign.Grid.Count - 1);
            worst = adverseSign > 0
                ? worst with { High = Math.Min(worst.High, bound) }
                : worst with { Low = Math.Max(worst.Low, bound) };
            measures[term] = measure with { WorstHorizon = worst };
        }
    }
}
