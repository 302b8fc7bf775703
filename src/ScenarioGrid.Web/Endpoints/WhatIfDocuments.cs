using ScenarioGrid.Engine.WhatIfs;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>The body of a what-if request. The other properties are those of <see cref="WhatIfQuestion"/>.</summary>
/// <param name="Campaign">The text of the campaign file.</param>
/// <param name="Cases">For each case, the values of its settings as a campaign file writes them.</param>
/// <param name="Measures">The figures, or null for those of the limits and objectives.</param>
/// <param name="Paths">The number of paths of each case, or null for the campaign's.</param>
/// <param name="Seed">The seed, or null for the campaign's.</param>
internal sealed record WhatIfRequest(
    string Campaign, Dictionary<string, string>[] Cases, string[]? Measures = null, int? Paths = null,
    ulong? Seed = null);

/// <summary>One figure in one case. A number that is unknown or unbounded is omitted.</summary>
/// <param name="Case">The position of the case in the request, from 0.</param>
/// <param name="Settings">The settings of that case in the request.</param>
/// <param name="Measure">The figure.</param>
/// <param name="Unit">The symbol of its base unit.</param>
internal sealed record WhatIfRowDocument(int Case, Dictionary<string, string> Settings, string Measure, string Unit)
{
    public double? Value { get; init; }

    /// <summary>True if the value is omitted because it is plus infinity, as an endless wait is.</summary>
    public bool IsInfinite { get; init; }

    /// <summary>True if the value is omitted because it is minus infinity.</summary>
    public bool IsMinusInfinity { get; init; }

    /// <summary>The lower bound of the 95 % confidence interval.</summary>
    public double? Low { get; init; }

    /// <summary>The upper bound of the 95 % confidence interval.</summary>
    public double? High { get; init; }

    /// <summary>The number of paths on which the measure has a value.</summary>
    public int Paths { get; init; }

    /// <summary>The fault that ended the simulation of the case.</summary>
    public string? Error { get; init; }

    public static WhatIfRowDocument From(WhatIfRequest request, WhatIfRow row) =>
        new(row.Case, request.Cases[row.Case], row.Measure, row.Unit)
        {
            Value = IfFinite(row.Estimate.Value),
            IsInfinite = double.IsPositiveInfinity(row.Estimate.Value),
            IsMinusInfinity = double.IsNegativeInfinity(row.Estimate.Value),
            Low = IfFinite(row.Estimate.Low),
            High = IfFinite(row.Estimate.High),
            Paths = row.Estimate.Paths,
            Error = row.Error,
        };

    private static double? IfFinite(double value) => double.IsFinite(value) ? value : null;
}
