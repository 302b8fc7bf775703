using System.CommandLine;
using System.Globalization;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The <c>--timeout</c> option. A command that exceeds it ends with exit code 124.</summary>
internal static class TimeoutOption
{
    /// <summary>Creates the option.</summary>
    public static Option<string?> Create() => new("--timeout")
    {
        Description = "Time limit such as 90s, 10m or 2h; the exit code is 124 if it expires",
        HelpName = "time",
    };

    /// <summary>Parses a duration such as 90s, 10m, 2h or 7d. A number without a unit is in seconds.</summary>
    /// <param name="text">The duration.</param>
    /// <param name="option">The option that gave it, for the error message.</param>
    /// <param name="maxDays">The longest duration that is accepted, in days.</param>
    /// <exception cref="CommandException">The text is not a valid duration.</exception>
    public static TimeSpan Parse(string text, string option = "--timeout", int maxDays = 31)
    {
        const double day = 86_400;
        var secondsPerUnit = text.Length == 0 ? 0 : text[^1] switch { 'd' => day, 'h' => 3600, 'm' => 60, _ => 1 };
        var digits = text.TrimEnd('s', 'm', 'h', 'd');
        var isTime = text.Length - digits.Length <= 1
            && double.TryParse(digits, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out _);
        var seconds = isTime ? double.Parse(digits, CultureInfo.InvariantCulture) * secondsPerUnit : -1;
        CommonOptions.Require(seconds >= 0 && seconds <= maxDays * day,
            $"{option} is '{text}'; write 90s, 10m, 2h or 7d, at most {maxDays} days");
        return TimeSpan.FromSeconds(seconds);
    }
}
