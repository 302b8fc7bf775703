using ScenarioGrid.Analysis.Checks;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>The figures that are only bounds, because a check saw losses grow after the horizon.</summary>
/// <remarks>The check completes only limits, and only in the configurations that it examines.</remarks>
internal sealed class HorizonCut
{
    private readonly ReportData _data;
    private readonly ILookup<long, CaseCheck> _rows;
    private readonly HashSet<int> _growing;
    private readonly HashSet<int> _growingInScenario;

    public HorizonCut(ReportData data)
    {
        _data = data;
        var evidence = data.Outcome.Evidence;
        var rows = from check in evidence.Checks.Concat(evidence.Inheritance?.Evidence.Checks ?? [])
                   from row in check.Results
                   where row.Check == PassCheck.Horizon
                   select (check.Cell, Row: row);
        _rows = rows.ToLookup(entry => entry.Cell, entry => entry.Row);
        var all = _rows.SelectMany(cell => cell).ToList();
        _growing = [.. all.SelectMany(ListGrowingLimits)];
        _growingInScenario = [.. all.Where(row => row.Case == CaseId.Base).SelectMany(ListGrowingLimits)];
    }

    /// <summary>True if a limited figure grows after the horizon in any case.</summary>
    public bool Exists => _growing.Count > 0;

    /// <summary>True if the losses of the scenario itself are unfinished.</summary>
    public bool CutsScenario => _growingInScenario.Count > 0;

    /// <summary>The sign that precedes a loss in the scenario. It is empty unless that is cut off.</summary>
    public string Sign => CutsScenario ? "≥ " : "";

    /// <summary>Returns true if a limit may grow, and the check did not complete it in a configuration.</summary>
    public bool CutsLimit(long cell, int limit) => _rows.Contains(cell)
        ? _rows[cell].Any(row => row.Reason?.Code == FindingCode.HorizonTooShort)
        : _growing.Contains(limit);

    /// <summary>Returns true if an objective includes an unfinished loss, or a measure that is known to grow.</summary>
    public bool CutsObjective(int objective)
    {
        var campaign = _data.Campaign;
        var measure = campaign.Objectives[objective].Measure;
        var growing = _growingInScenario.SelectMany(limit => campaign.GetTerms(campaign.Limits[limit]));
        return CutsScenario && campaign.Measures[measure].GetMeasuredTerms(measure)
            .Any(term => campaign.Measures[term].Port.IsLoss || growing.Contains(term));
    }

    private IEnumerable<int> ListGrowingLimits(CaseCheck row)
    {
        var breached = _data.Campaign.Limits.Index().Where(limit => limit.Item.Text == row.Reason?.Subject);
        return row.LaterValues.Select(later => later.Limit).Concat(breached.Select(limit => limit.Index));
    }
}
