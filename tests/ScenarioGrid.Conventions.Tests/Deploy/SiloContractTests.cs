namespace ScenarioGrid.Conventions.Tests.Deploy;

/// <summary>Checks that all settings and metrics are extracted from the silo's source code.</summary>
public class SiloContractTests
{
    [Fact]
    public void All_settings_of_the_silo_are_found()
    {
        var source = Repository.Read("src/ScenarioGrid.Hosting/Settings/Setting.cs");
        Assert.Equal(source.Split("public static Setting ").Length - 1, SiloContract.Settings.Count);
        string[] sample = ["SCENARIOGRID_REDIS", "SCENARIOGRID_REDIS_PASSWORD_FILE", "SCENARIOGRID_ADDRESS",
            "SCENARIOGRID_HTTP", "SCENARIOGRID_TOKENS_FILE", "OTEL_EXPORTER_OTLP_ENDPOINT"];
        Assert.Subset(SiloContract.Settings.ToHashSet(), sample.ToHashSet());
    }

    [Fact]
    public void All_instruments_of_the_meter_are_found()
    {
        var created = Repository.Files("src", ".cs").Select(Repository.Read)
            .Select(text => text.Replace("Parameter.Create", "", StringComparison.Ordinal))
            .Sum(text => text.Split("eter.Create").Length - 1);
        Assert.Equal(created, SiloContract.Metrics.Count);
    }
}
