using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;

namespace ScenarioGrid.Analysis.Evidence;

/// <summary>The bound on a step that moves on to the next candidate whenever it rejects one.</summary>
/// <remarks>
/// The first candidates are the rule's choices. After <see cref="MaxRejections"/>, every unchecked cell counts as
/// rejected too, and the step bisects the cells by headroom to find the tightest one that holds.
/// </remarks>
internal sealed class CandidateSearch
{
    /// <summary>The number of rejections after which the bisection starts (assumed).</summary>
    public const int MaxRejections = 5;

    private readonly HashSet<long> _choices = [];
    private readonly Dictionary<long, CellCheck> _probes = [];

    /// <param name="checks">The checks of one step, in the order in which they were made.</param>
    public CandidateSearch(IEnumerable<CellCheck> checks)
    {
        var rejections = new List<CaseCheck>();
        foreach (var check in checks)
        {
            if (rejections.Count == MaxRejections)
            {
                _probes[check.Cell] = check;
                continue;
            }

            _choices.Add(check.Cell);
            if (check.Rejection is { } rejection)
            {
                rejections.Add(rejection);
            }
        }

        Presumption = rejections.Count == MaxRejections ? rejections[^1] with { Case = CaseId.Base } : null;
    }

    /// <summary>The result that stands for the check of every unchecked cell, or null before the bisection.</summary>
    public CaseCheck? Presumption { get; }

    /// <summary>Returns true if a cell counts as rejected although the step has not checked it.</summary>
    public bool Presumes(long cell) =>
        Presumption is not null && !_choices.Contains(cell) && !_probes.ContainsKey(cell);

    /// <summary>Returns the next cell of the bisection, or null if that has not started or has ended.</summary>
    public EvaluatedCell? FindNextProbe(IEnumerable<EvaluatedCell> cells)
    {
        if (Presumption is null)
        {
            return null;
        }

        var candidates = cells.Where(cell => _probes.ContainsKey(cell.Index) || IsOnlyPresumed(cell));
        var tightestFirst = candidates.OrderBy(cell => cell.Margin).ToList();
        CellCheck? FindProbe(EvaluatedCell cell) => _probes.GetValueOrDefault(cell.Index);
        var looserThanRejected = tightestFirst.Skip(
            tightestFirst.FindLastIndex(cell => FindProbe(cell) is { Rejection: not null }) + 1);
        var open = looserThanRejected.TakeWhile(cell => FindProbe(cell) is null).ToList();
        return open.Count == 0 ? null : open[open.Count / 2];
    }

    private bool IsOnlyPresumed(EvaluatedCell cell)
    {
        var others = cell.Objections.Where(objection => objection.Check != Presumption?.Check);
        return Presumes(cell.Index) && cell with { Objections = [.. others] } is { MeetsLimits: true, IsTested: true };
    }
}
