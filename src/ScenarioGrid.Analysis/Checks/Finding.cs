using System.Collections.ObjectModel;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace ScenarioGrid.Analysis.Checks;

/// <summary>The severity of a finding.</summary>
public enum FindingSeverity
{
    /// <summary>Background that helps to interpret the result.</summary>
    Info,

    /// <summary>A caveat that should be read before acting on the result. It does not change the status.</summary>
    Warning,

    /// <summary>A reason why the run does not pass.</summary>
    Error,
}

/// <summary>One fact about a run, as a code with figures. Reports turn findings into sentences.</summary>
/// <param name="Code">The kind of finding.</param>
/// <param name="Severity">The severity of the finding.</param>
public sealed record Finding(FindingCode Code, FindingSeverity Severity)
{
    /// <summary>The instance, parameter, measure, limit or stress case that the finding is about, if any.</summary>
    public string? Subject { get; init; }

    /// <summary>A second name that the subject belongs to, such as the sum that contains a term.</summary>
    public string? Parent { get; init; }

    /// <summary>The cell in which the finding was made; null if it concerns the whole run.</summary>
    public long? Cell { get; init; }

    /// <summary>The limit whose addition settles the finding, or null.</summary>
    public MissingLimit? Missing { get; init; }

    /// <summary>The oracle and its victim, if the finding is about free credit.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public OracleGap? Gap { get; init; }

    /// <summary>Named figures in base units (USD, seconds, fractions), in alphabetical order. All are finite.</summary>
    [JsonInclude]
    public IReadOnlyDictionary<string, double> Figures { get; private init; } =
        ReadOnlyDictionary<string, double>.Empty;

    /// <summary>Creates the finding that a check has no result.</summary>
    internal static Finding ForMissing(PassCheck check) => new(FindingCode.NotChecked, FindingSeverity.Error)
    {
        Subject = JsonNamingPolicy.KebabCaseLower.ConvertName(check.ToString()),
    };

    /// <summary>Returns a copy with one more figure. A value that is missing or not finite is left out.</summary>
    public Finding With(string name, double? value)
    {
        if (value is not { } figure || !double.IsFinite(figure))
        {
            return this;
        }

        var figures = new SortedDictionary<string, double>(Figures.ToDictionary(), StringComparer.Ordinal)
        {
            [name] = figure,
        };
        return this with { Figures = figures };
    }

    /// <summary>Returns a figure, or null if the finding has none of that name.</summary>
    public double? GetFigure(string name) => Figures.TryGetValue(name, out var value) ? value : null;
}
