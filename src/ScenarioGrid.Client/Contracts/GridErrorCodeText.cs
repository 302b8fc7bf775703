using System.Collections.Frozen;
using System.Text.Json;

namespace ScenarioGrid.Client.Contracts;

/// <summary>The conversion between a <see cref="GridErrorCode"/> and its text form, such as UNKNOWN_CAMPAIGN.</summary>
public static class GridErrorCodeText
{
    private static readonly FrozenDictionary<string, GridErrorCode> CodesByText =
        Enum.GetValues<GridErrorCode>().ToFrozenDictionary(ToText, StringComparer.Ordinal);

    /// <summary>Returns the text form of a code, which is part of the API and must not change.</summary>
    public static string ToText(this GridErrorCode code) => code switch
    {
        GridErrorCode.MethodNotAllowed => "METHOD",
        GridErrorCode.HostNotAllowed => "HOST",
        GridErrorCode.OriginNotAllowed => "ORIGIN",
        GridErrorCode.NoAssignment => "NO_ORDER",
        GridErrorCode.PartitionLost => "LOST_PART",
        _ => JsonNamingPolicy.SnakeCaseUpper.ConvertName(code.ToString()),
    };

    /// <summary>Returns the code for a text, or <see cref="GridErrorCode.Unrecognised"/> if there is none.</summary>
    public static GridErrorCode Parse(string text) => CodesByText.GetValueOrDefault(text, GridErrorCode.Unrecognised);
}
