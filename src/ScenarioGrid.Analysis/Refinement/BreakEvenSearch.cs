using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Refinement;

/// <summary>A bisection for the value of an input at which the estimates start or cease to meet the limits.</summary>
/// <remarks>The middle of the range is tried before its end, because losses are not always monotonic.</remarks>
/// <param name="start">The value at which the outcome is known.</param>
/// <param name="holdsAtStart">True if the limits hold there.</param>
/// <param name="end">The other end of the range. The scale is logarithmic if both ends are positive.</param>
/// <param name="createRequest">The factory of the request for a value, with the same random numbers for all.</param>
internal sealed class BreakEvenSearch(
    double start, bool holdsAtStart, double end, Func<double, CaseRequest> createRequest)
{
    private double _near = start;
    private double _far = end;
    private bool _triesEnd;
    private bool _hasError;

    /// <summary>True if a value with the opposite outcome was found.</summary>
    public bool IsFound { get; private set; }

    /// <summary>The break-even value or, if none was found, the farthest value that could be simulated.</summary>
    public double Value => IsFound ? Middle : _near;

    private double Middle => _near > 0 && _far > 0 ? Math.Sqrt(_near * _far) : (_near + _far) / 2;

    private double Next => _triesEnd ? _far : Middle;

    /// <summary>Returns true if the estimates meet the limits, whatever their confidence intervals.</summary>
    public static bool Holds(IEnumerable<LimitVerdict> limits) =>
        limits.All(limit => limit.Margin >= 0 && limit.Verdict != Verdict.Fail);

    private CaseRequest CreateRequest() => createRequest(Next);

    /// <summary>Narrows the range. A value that cannot be simulated has no outcome, and becomes its end.</summary>
    private void Record(bool? holds)
    {
        if (holds == holdsAtStart)
        {
            _near = Next;
        }
        else
        {
            _far = Next;
            _hasError = holds is null;
            IsFound = !_hasError;
        }

        _triesEnd = !IsFound && !_hasError;
    }

    /// <summary>A runner that adds the next round of some searches to each batch of other work.</summary>
    internal sealed class SharedRounds(
        Campaign campaign, IReadOnlyList<BreakEvenSearch> searches, int rounds, ICaseRunner inner) : ICaseRunner
    {
        private int _round;

        /// <inheritdoc/>
        public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests)
        {
            var open = searches.Where(search => _round < rounds && search._near != search._far).ToList();
            CaseRequest[] batch = [.. requests, .. open.Select(search => search.CreateRequest())];
            var results = batch.Length == 0 ? [] : inner.Run(batch);
            foreach (var (search, result) in open.Zip(results.Skip(requests.Count)))
            {
                search.Record(result.Error is null ? Holds(result.EvaluateBaseLimits(campaign)) : null);
            }

            _round++;
            return [.. results.Take(requests.Count)];
        }

        /// <summary>Runs the remaining rounds on their own.</summary>
        public void Finish()
        {
            while (_round < rounds)
            {
                Run([]);
            }
        }
    }
}
