using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The exception for an invalid campaign. Its message lists the errors, one per line.</summary>
/// <param name="errors">The errors that were found.</param>
public sealed class CampaignException(DiagnosticBag errors) : Exception(errors.ToString())
{
    private readonly DiagnosticBag _errors = errors;

    /// <summary>The errors, ordered by location, as <see cref="DiagnosticBag.Sorted"/> returns them.</summary>
    public IReadOnlyList<Diagnostic> Diagnostics { get; } = errors.Sorted();

    /// <inheritdoc cref="DiagnosticBag.FormatWithSource"/>
    public string FormatWithSource() => _errors.FormatWithSource();
}
