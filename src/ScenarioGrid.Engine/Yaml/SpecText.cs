using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Engine.Yaml;

/// <summary>The decoder of file bytes into text that is safe to display and has LF line endings.</summary>
public static partial class SpecText
{
    /// <summary>Maximum size of a campaign's text in bytes, in a file and on a cluster.</summary>
    public const int MaxBytes = 4 << 20;

    // LF and tab are allowed. U+2028, U+2029 and U+FEFF would make editors and parsers disagree on line numbers.
    private static readonly SearchValues<char> Controls = SearchValues.Create(
        [.. Enumerable.Range(0, 0xa0).Where(c => c is (< ' ' or >= 0x7f) and not ('\n' or '\t')).Select(c => (char)c),
            '\u2028', '\u2029', '\ufeff']);

    /// <summary>
    /// Decodes UTF-8 and converts <c>\r\n</c> and <c>\r</c> to <c>\n</c>. Returns null after reporting an error.
    /// </summary>
    public static string? Decode(string file, ReadOnlySpan<byte> bytes, DiagnosticBag problems)
    {
        if (bytes.Length > MaxBytes)
        {
            problems.Add(file, 1, 1, "SPEC_SIZE", $"the file has {bytes.Length} bytes; the maximum is {MaxBytes}; "
                + "use fewer instances or settings");
            return null;
        }

        bytes = bytes.StartsWith(Encoding.UTF8.Preamble) ? bytes[Encoding.UTF8.Preamble.Length..] : bytes;
        string text;
        try
        {
            text = NormaliseLineEndings(StrictText.Utf8.GetString(bytes));
        }
        catch (DecoderFallbackException e)
        {
            var valid = NormaliseLineEndings(Encoding.UTF8.GetString(bytes[..e.Index]));
            var (line, column) = GetLocation(valid, valid.Length);
            AddSource(file, valid, problems);
            problems.Add(file, line, column, "ENCODING", $"the line {StrictText.Problem}");
            return null;
        }

        AddSource(file, text, problems);
        var control = text.AsSpan().IndexOfAny(Controls);
        if (control >= 0)
        {
            var (line, column) = GetLocation(text, control);
            problems.Add(file, line, column, "CONTROL_CHAR", ControlMessage(text[control]));
            return null;
        }

        return text;
    }

    /// <summary>
    /// Returns the index of the first control character, or -1. Escapes such as <c>\0</c> can produce one even after
    /// the file was decoded.
    /// </summary>
    public static int IndexOfControl(string text) => text.AsSpan().IndexOfAny(Controls);

    /// <summary>Creates the message for the code <c>CONTROL_CHAR</c>.</summary>
    public static string ControlMessage(char control) =>
        string.Create(CultureInfo.InvariantCulture, $"character U+{(int)control:X4} is not allowed");

    /// <summary>Lets errors show the lines of a campaign, an included file, an instance or a model.</summary>
    /// <remarks>Any other text may contain secrets, and is not shown even if it is given as a campaign.</remarks>
    internal static void AddSource(string file, string text, DiagnosticBag problems) =>
        problems.AddSource(file, error =>
        {
            var content = NormaliseLineEndings(text).TrimStart('\ufeff');
            var line = content.Split('\n').ElementAtOrDefault(error.Line - 1);
            return line is not null && InputKey().IsMatch(content) ? new SourceExcerpt(line, error.Column - 1) : null;
        });

    [GeneratedRegex("^(campaign:|scenario:|model:|kind: +[a-z])", RegexOptions.Multiline)]
    private static partial Regex InputKey();

    private static string NormaliseLineEndings(string text) =>
        text.Contains('\r') ? text.Replace("\r\n", "\n").Replace('\r', '\n') : text;

    private static (int Line, int Column) GetLocation(string text, int index)
    {
        var before = text.AsSpan(0, index);
        return (before.Count('\n') + 1, index - before.LastIndexOf('\n'));
    }
}
