namespace ScenarioGrid.Engine.Diagnostics;

/// <summary>The formatting of commands that can be pasted into a POSIX shell, or into PowerShell on Windows.</summary>
public static class ShellCommand
{
    /// <summary>Returns a <c>scenariogrid</c> command, with every argument quoted that needs it.</summary>
    public static string Format(IEnumerable<string> arguments) => Format(arguments, OperatingSystem.IsWindows());

    /// <summary>Returns a <c>scenariogrid</c> command for one kind of shell.</summary>
    public static string Format(IEnumerable<string> arguments, bool isPowerShell) =>
        string.Join(' ', arguments.Select(argument => Quote(argument, isPowerShell)).Prepend("scenariogrid"));

    /// <summary>Returns an option whose argument has the form NAME=VALUE, such as <c>--depth WETH=5M</c>.</summary>
    public static string Option(string option, string name, string value) => $"{option} {Quote($"{name}={value}")}";

    /// <summary>Quotes one argument for the shell of this platform, if it needs that.</summary>
    public static string Quote(string argument) => Quote(argument, OperatingSystem.IsWindows());

    private static string Quote(string argument, bool isPowerShell)
    {
        if (argument.Length > 0 && argument.All(c => char.IsAsciiLetterOrDigit(c) || "-_./=,:%+".Contains(c)))
        {
            return argument;
        }

        // PowerShell also ends a string at a typographic single quotation mark.
        var escaped = isPowerShell
            ? string.Concat(argument.Select(DoubleQuotationMark))
            : argument.Replace("'", @"'\''", StringComparison.Ordinal);
        return $"'{escaped}'";
    }

    private static string DoubleQuotationMark(char c) => new(c, c is '\'' or (>= '\u2018' and <= '\u201b') ? 2 : 1);
}
