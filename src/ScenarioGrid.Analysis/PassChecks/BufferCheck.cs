using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The check that a limit on what a buffer pays does not hold merely because the buffer is empty.</summary>
/// <remarks>The cases are continued, because the buffer may run out only after the horizon.</remarks>
internal sealed class BufferCheck : IPassCheck
{
    /// <summary>The balance or loss, in its own unit, that is treated as rounding error.</summary>
    private const double Negligible = 1e-3;

    /// <summary>The share of paths that a limit on the remainder may always ignore, as VaR 95 does (assumed).</summary>
    private const double TailShare = 0.05;

    /// <inheritdoc/>
    public PassCheck Check => PassCheck.Buffers;

    /// <inheritdoc/>
    public IEnumerable<CaseCheck> Run(CellInspector inspector, List<RequiredCase> cases)
    {
        var getBuffers = inspector.AnalyseByWiring(wired => FindBuffers(wired).ToList());
        inspector.Run(cases.SelectMany(getBuffers, (required, buffer) => CreateRequest(inspector, required, buffer)));
        foreach (var required in cases)
        {
            var results = getBuffers(required).Select(buffer => Examine(inspector, required, buffer));
            yield return results.FirstOrDefault(result => result.Outcome != CaseOutcome.Holds) ?? required.Hold(Check);
        }
    }

    /// <summary>Returns the limited buffers that have a remainder which no limit covers.</summary>
    private static IEnumerable<LimitedBuffer> FindBuffers(Campaign campaign)
    {
        foreach (var (index, limit) in campaign.Limits.Index())
        {
            var tolerated = Math.Max(limit.GetToleratedShare(), TailShare);
            bool IsLimited(int measure) => LossCoverage.IsLimited(campaign, campaign.Measures[measure], tolerated);
            foreach (var term in campaign.GetTerms(limit))
            {
                var payment = campaign.Measures[term];
                if (payment.Port.PaidFrom is not { } buffer)
                {
                    continue;
                }

                var owner = campaign.Instances[payment.Instance].Name;
                int Find(string port) => campaign.IndexInCase($"{owner}.{port}", payment.Case);
                var remainders = buffer.Remainders.Select(Find);
                int[] uncovered = [.. remainders.Where(measure => measure >= 0 && !IsLimited(measure))];
                if (uncovered.Length > 0)
                {
                    var balance = Find(buffer.Balance);
                    yield return new LimitedBuffer(index, balance < 0 ? null : balance, uncovered);
                }
            }
        }
    }

    private static CaseRequest CreateRequest(CellInspector inspector, RequiredCase required, LimitedBuffer buffer) =>
        required.Request with
        {
            Paths = Math.Min(inspector.GetTailPaths(required), required.Request.Paths),
            Continuation = inspector.GetContinuation(required),
            IncludesUnstoredMeasures = true,
            ObservedBalance = buffer.Balance,
            KeepsPathValues = true,
        };

    private CaseCheck Examine(CellInspector inspector, RequiredCase required, LimitedBuffer buffer)
    {
        var result = inspector.Run(CreateRequest(inspector, required, buffer))[0];
        if (result.Error is not null)
        {
            return CellInspector.ReportError(required, Check);
        }

        // A buffer whose balance is not measured counts as empty.
        var campaign = inspector.Campaign.WithAllMeasures();
        double[] balances = buffer.Balance is null ? [0] : result.PathValues[0];
        var exhaustedShare = balances.Count(balance => balance < Negligible) / (double)balances.Length;
        var limit = required.GetLimit(campaign, buffer.Limit);
        if (exhaustedShare <= limit.GetToleratedShare() || inspector.IsRefusedByAttacker(required, result))
        {
            return required.Hold(Check);
        }

        // A percentile tolerates a remainder on as many paths as it tolerates a breach.
        var statistic = limit.IsUpper && limit.GetToleratedShare() > 0 ? limit.Statistic : "mean";
        double GetValue(int measure, string name) =>
            result.At(measure, campaign.Statistics.ToList().IndexOf(name), campaign.Statistics.Count).Value;
        var largest = buffer.Remainders.MaxBy(measure => GetValue(measure, statistic));
        if (GetValue(largest, statistic) < Negligible)
        {
            return required.Hold(Check);
        }

        var reason = new Finding(FindingCode.BufferExhausted, FindingSeverity.Error)
            .With("exhaustedShare", exhaustedShare)
            .With("mean", GetValue(largest, "mean"));
        var remainder = campaign.Measures[largest];
        var missing = MissingLimit.Create(campaign, remainder, statistic, GetValue(largest, statistic));
        return required.Withhold(
            Check, CaseOutcome.NotTested, reason with { Subject = remainder.Name, Missing = missing });
    }

    /// <summary>The index of a limit, and those of the measures of its buffer's balance and remainders.</summary>
    private sealed record LimitedBuffer(int Limit, int? Balance, int[] Remainders);
}
