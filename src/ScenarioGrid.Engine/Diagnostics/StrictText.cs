using System.Text;

namespace ScenarioGrid.Engine.Diagnostics;

/// <summary>The decoder of users' files. It replaces no invalid byte, because different names could become equal.
/// </summary>
internal static class StrictText
{
    /// <summary>The problem with a line that cannot be decoded, and its remedy.</summary>
    public const string Problem = "is not valid UTF-8; save the file as UTF-8 text (\"CSV UTF-8\" in a spreadsheet), "
        + "and not in a Windows code page, as UTF-16, as a workbook or compressed";

    /// <summary>UTF-8 that throws a <see cref="DecoderFallbackException"/> at an invalid byte.</summary>
    public static UTF8Encoding Utf8 { get; } = new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <summary>Returns the line of the first invalid byte in a seekable stream.</summary>
    public static int FindInvalidLine(Stream stream)
    {
        stream.Position = 0;
        using var reader = new StreamReader(stream, leaveOpen: true);
        var line = 1;
        for (var next = reader.Read(); next is not (-1 or '\ufffd'); next = reader.Read())
        {
            line += next == '\n' || (next == '\r' && reader.Peek() != '\n') ? 1 : 0;
        }

        return line;
    }
}
