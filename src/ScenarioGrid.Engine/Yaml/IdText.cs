using System.Globalization;
using System.Text;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Engine.Yaml;

/// <summary>The check that the identifiers of a campaign are ASCII, which rules out look-alike characters.</summary>
internal static class IdText
{
    /// <summary>Returns an <c>ID_CHARS</c> error at the first character outside printable ASCII, or null.</summary>
    public static Fault? Check(string id)
    {
        var offset = 0;
        foreach (var rune in id.EnumerateRunes())
        {
            if (!rune.IsAscii || Rune.IsControl(rune))
            {
                var kind = rune.IsAscii ? "control" : "non-ASCII";
                var code = rune.Value.ToString("X4", CultureInfo.InvariantCulture);
                return new Fault("ID_CHARS", $"{Diagnostic.Quote(id)} contains the {kind} character U+{code}", offset);
            }

            offset += rune.Utf16SequenceLength;
        }

        return null;
    }
}
