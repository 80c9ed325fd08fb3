module example.com/suite

go 1.27
