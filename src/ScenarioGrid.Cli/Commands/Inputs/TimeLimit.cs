using System.CommandLine;
using System.Globalization;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>--timeout: the longest time of a verb that may take long; then exit code 124.</summary>
public static class TimeLimit
{
    /// <summary>The option.</summary>
    /// <param name="usual">The time when nothing is said, or null for no end.</param>
    public static Option<string?> Create(string? usual) => new("--timeout")
    {
        Description = $"longest time, such as 90s, 10m or 2h; then exit code 124 (default: {usual ?? "no end"})",
        HelpName = "time",
        DefaultValueFactory = _ => usual,
    };

    /// <summary>A time as people write it: 90s, 10m, 2h, or seconds.</summary>
    /// <exception cref="CommandException">It is none.</exception>
    public static TimeSpan Of(string text)
    {
        const double most = 31 * 86_400;
        var seconds = text.Length == 0 ? 0 : text[^1] switch { 'h' => 3600, 'm' => 60, _ => 1 };
        var digits = text.TrimEnd('s', 'm', 'h');
        var isTime = text.Length - digits.Length <= 1
            && double.TryParse(digits, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out _);
        var number = isTime ? double.Parse(digits, CultureInfo.InvariantCulture) * seconds : -1;
        CommonOptions.Check(number is >= 0 and <= most,
            $"--timeout is '{text}'; write 90s, 10m or 2h, at most 31 days");
        return TimeSpan.FromSeconds(number);
    }
}
