using System.CommandLine;
using System.Globalization;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Cli.Commands.Cluster;

/// <summary>The <c>token new</c> command: creates an API token and its entry for the tokens file.</summary>
internal static class TokenCommand
{
    private const int MaxDays = 366;

    public static Command Create()
    {
        var name = new Option<string>("--name")
        {
            Description = "Name of the token's owner", HelpName = "name", Required = true,
        };
        var role = new Option<string>("--role")
        {
            Description = "Role: viewer, submitter or operator", HelpName = "role", Required = true,
        };
        role.AcceptOnlyFromAmong("viewer", "submitter", "operator");
        var expires = new Option<string>("--expires")
        {
            Description = "Last valid day (2027-01-31), or days from now (90d, at most 366d)", HelpName = "when",
            DefaultValueFactory = _ => "90d",
        };
        var create = new Command(
            "new", "Create a token.\n\nIt is written to standard output and not stored. The entry for "
            + "the silos' tokens file is written to standard error.\n\n"
            + "Example: scenariogrid token new --name ada --role submitter --expires 90d > ada.token 2>> tokens.txt")
        {
            name, role, expires,
        };
        create.SetAction(parsed =>
        {
            CommonOptions.CheckName(parsed.GetValue(name));
            var until = ParseExpiry(parsed.GetValue(expires)!, DateTimeOffset.UtcNow);
            var (token, line) = TokenFile.CreateToken(
                parsed.GetValue(name)!, Enum.Parse<Role>(parsed.GetValue(role)!, ignoreCase: true), until);
            RestrictOutputToOwner();
            Terminal.WriteLine(token);
            Terminal.WriteError(line);
            return ExitCode.Ok;
        });
        return new Command("token", "Create access tokens for the HTTP API.") { create };
    }

    /// <summary>
    /// Makes the file behind standard output private, because the CLI rejects a token file that other users can read.
    /// </summary>
    private static void RestrictOutputToOwner()
    {
        const string Output = "/proc/self/fd/1";
        if (OperatingSystem.IsLinux() && File.Exists(Output)
            && File.ResolveLinkTarget(Output, returnFinalTarget: false)?.FullName is { } file
            && File.Exists(file) && !file.StartsWith("/dev/", StringComparison.Ordinal))
        {
            File.SetUnixFileMode(file, File.GetUnixFileMode(file) & (UnixFileMode.UserRead | UnixFileMode.UserWrite));
        }
    }

    private static DateTimeOffset ParseExpiry(string text, DateTimeOffset now)
    {
        var isDays = text.EndsWith('d')
            & int.TryParse(text.AsSpan().TrimEnd('d'), NumberStyles.None, CultureInfo.InvariantCulture, out var days);
        if (isDays && days is > 0 and <= MaxDays)
        {
            return now.AddDays(days);
        }

        var isDate = DateTimeOffset.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal, out var day);
        CommonOptions.Require(isDate && day.AddDays(1) > now && day <= now.AddDays(MaxDays),
            $"--expires is '{text}'; write a day such as 2027-01-31, or 90d, at most {MaxDays} days from now");
        return day.AddDays(1).AddSeconds(-1);
    }
}
