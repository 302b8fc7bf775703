namespace ScenarioGrid.Reporting.Memo;

/// <summary>The formatting of commands that can be pasted into a POSIX shell.</summary>
internal static class ShellCommand
{
    /// <summary>Returns a <c>scenariogrid</c> command, with every argument quoted that needs it.</summary>
    public static string Format(IEnumerable<string> arguments) =>
        string.Join(' ', arguments.Select(Quote).Prepend("scenariogrid"));

    private static string Quote(string argument) =>
        argument.Length > 0 && argument.All(c => char.IsAsciiLetterOrDigit(c) || "-_./=,:%+".Contains(c))
            ? argument
            : $"'{argument.Replace("'", @"'\''", StringComparison.Ordinal)}'";
}
