namespace ScenarioGrid.Hosting.Settings;

/// <summary>The check that a silo has a secret for each of its ports.</summary>
/// <remarks>No address is exempt, because every user of the machine can connect to all of them.</remarks>
internal static class AccessCheck
{
    /// <summary>Rejects the settings if a secret is missing, with a line for each.</summary>
    /// <exception cref="SettingException">The tokens file or the certificate is missing.</exception>
    public static void EnsureProtected(SiloSettings settings)
    {
        var problems = new List<string>();
        if (settings.Http is { TokensFiles: [] })
        {
            problems.Add($"{Describe(Setting.TokensFile)} is not set, and the HTTP port needs tokens; add a line of "
                + $"'scenariogrid token new' to a file and name it, or give --{Setting.Http.Flag} none.");
        }

        if (settings is { Certificate: null, PortsUnsafe: false })
        {
            problems.Add($"{Describe(Setting.CertificateFile)} is not set, so any user could control the cluster "
                + "through the silo and gateway ports; give all silos one file of 'scenariogrid silo "
                + $"--new-certificate FILE', or accept the risk by setting {Describe(Setting.PortsUnsafe)} to true.");
        }

        if (problems.Count > 0)
        {
            problems.Add("On one machine, 'scenariogrid cluster up' creates all secrets.");
            throw new SettingException(string.Join(Environment.NewLine, problems));
        }
    }

    private static string Describe(Setting setting) => $"{setting.Key} (--{setting.Flag}, {setting.Environment})";
}
