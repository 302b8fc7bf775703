namespace ScenarioGrid.Hosting.Settings;

/// <summary>The validation of a silo's settings without starting it.</summary>
public static class SettingValidation
{
    /// <summary>Returns the first error in the environment variables and the settings file, or null.</summary>
    public static string? FindError()
    {
        try
        {
            _ = SiloSettings.From(SettingSource.Read([], Environment.GetEnvironmentVariable, SettingSource.FileName));
            return null;
        }
        catch (SettingException e)
        {
            return e.Message;
        }
    }
}
